// Parses a session's input incrementally. Each new piece is parsed with only those earlier statements that it
// can refer to, so the cost of a line does not grow with the session.

import type { EditionName } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import { statementKinds } from '../kinds/kinds.ts';
import { type ParsedFile, parseFile } from '../parser/parse-file.ts';
import type { FilePort, PrecedingSource } from '../parser/source.ts';
import type { Limits } from '../syntax/limits.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { clientOf } from '../syntax/each-statement.ts';
import { linesOf } from '../syntax/tokens.ts';
import { namesCalledBy, DefinitionSet } from './defined.ts';
import { describesNextTest } from '../parser/between-tests.ts';

/** Some whole lines: a statement with its block and its golden lines, or lines without a statement. */
export interface Chunk {
  readonly text: string;
  /** How many blocks in the chunk still lack their `end`. */
  readonly open: number;
}

/** Splits a text into chunks. Joined by line ends, they are the text again. Only the last may be open. */
export function chunksOf(text: string): readonly Chunk[] {
  const chunks: { lines: string[]; open: number; isBlankOrComment: boolean }[] = [];
  for (const line of text.split(/\r\n|\n|\r/)) {
    const word = /^\s*([a-z]+|>|#|\/\/|$)/i.exec(line)?.[1]?.toLowerCase();
    const isBlankOrComment = word === '' || word === '#' || word === '//';
    const last = chunks.at(-1);
    const belongs =
      last !== undefined &&
      (last.open > 0 || word === '>' || (isBlankOrComment && last.isBlankOrComment));
    const chunk = belongs ? last : { lines: [], open: 0, isBlankOrComment };
    if (!belongs) chunks.push(chunk);
    chunk.lines.push(line);
    // A one-line block, such as `repeat 3 times: tick`, needs no `end`.
    if ((word === 'repeat' && !/^[^#/]*:\s*[a-z]/i.test(line)) || word === 'define')
      chunk.open += 1;
    else if (word === 'end') chunk.open = Math.max(0, chunk.open - 1);
  }
  return chunks.map(({ lines, open }) => ({ text: lines.join('\n'), open }));
}

/** What the parser needs from the input so far. Definitions are in `defined`, not in `statements`. */
export interface PrecedingInput extends PrecedingSource {
  readonly defined: DefinitionSet;
}

/** A chunk that was parsed. */
export interface ParsedChunk {
  readonly text: string;
  /** The chunk's top-level statements, including header lines. */
  readonly statements: readonly Statement[];
  /** The test that the chunk belongs to, as parsed so far. Null before the first `cluster of`. */
  readonly test: TestCase | null;
  /** How many tests begin here: for a `cluster of`, one for each value of its `for` lines, and otherwise 0. */
  readonly begins: number;
  readonly above: PrecedingInput;
}

export interface SessionParseOptions {
  /** The path that errors and failures name. */
  readonly name: string;
  readonly files?: FilePort;
  readonly limits?: Partial<Limits>;
  readonly edition?: EditionName | undefined;
}

export const NO_PRECEDING_INPUT: PrecedingInput = {
  text: '',
  lastPiece: null,
  lines: 0,
  statements: [],
  defined: new DefinitionSet(),
};

/** Parses `text` as the continuation of the input so far. */
export function parseContinuation(
  above: PrecedingInput,
  text: string,
  reading: SessionParseOptions,
): ParsedFile {
  const readWith = (names: readonly string[]): ParsedFile => {
    const statements = [...above.statements, ...above.defined.reachedBy(names)];
    statements.sort((one, other) => one.span.line - other.span.line);
    return parseAllowingTrailingHeaders({ ...above, statements }, text, reading);
  };
  const words = [...linesOf(text)].flatMap(({ tokens }) =>
    tokens.map(({ image }) => image.toLowerCase()),
  );
  const file = readWith([...words, ...namesCalledBy(above.statements)]);
  // After an unknown command, parse again with all definitions, so that the hint can suggest any of them.
  const isUnknown = file.diagnostics.some(({ code }) => code === 'unknown-command');
  return isUnknown ? readWith(above.defined.names) : file;
}

/** Parses the text, and accepts header lines at its end whose `cluster of` has not been typed yet. */
function parseAllowingTrailingHeaders(
  above: PrecedingSource,
  text: string,
  reading: SessionParseOptions,
): ParsedFile {
  const { name, files, limits, edition } = reading;
  const file = parseFile(name, text, files, limits, above, edition);
  const errors = file.diagnostics.filter(({ severity }) => severity === 'error');
  if (errors.length === 0 || errors.some(({ code }) => code !== 'lost-header')) return file;
  return parseFile(name, `${text}\ncluster of 3`, files, limits, above, edition);
}

/**
 * A parsed text as pieces. `current` is the test that the lines above belong to. `wanted` is the name of the test to take
 * where `for` lines make several; the first without it.
 */
export function parsedChunksOf(
  text: string,
  file: ParsedFile,
  above: PrecedingInput,
  current: TestCase | null,
  wanted = current?.name,
): readonly ParsedChunk[] {
  const testAt = (line: number): readonly TestCase[] =>
    file.tests.filter(({ clusterSpan }) => clusterSpan.line === line);
  const pick = (tests: readonly TestCase[]): TestCase | null =>
    tests.find(({ name }) => name === wanted) ?? tests[0] ?? null;
  let test = current === null ? null : pick(testAt(current.clusterSpan.line));
  let before = above;
  let from = file.statements.findIndex(({ span }) => span.line > above.lines);
  return chunksOf(text).map((chunk) => {
    const lines = before.lines + chunk.text.split('\n').length;
    let to = from;
    while ((file.statements[to]?.span.line ?? Infinity) <= lines) to += 1;
    const statements = from < 0 ? [] : file.statements.slice(from, to);
    from = from < 0 ? from : to;
    const cluster = statements.find(({ action }) => action.kind === 'cluster');
    const begun = cluster === undefined ? [] : testAt(cluster.span.line);
    if (begun.length > 0) test = pick(begun);
    const piece = { text: chunk.text, statements, test, begins: begun.length, above: before };
    before = inputThrough(piece);
    return piece;
  });
}

/** The parser's context for the input that follows this piece. */
export function inputThrough({
  text,
  statements,
  above,
}: Omit<ParsedChunk, 'test' | 'begins'>): PrecedingInput {
  return {
    text: `${above.text}${text}\n`,
    lastPiece: { text, earlier: above.lastPiece },
    lines: above.lines + text.split('\n').length,
    statements: statements.reduce(withStatement, above.statements),
    requests: statements.reduce(withLatestRequest, above.requests ?? []),
    defined: statements.reduce((defined, statement) => {
      const { action } = statement;
      return action.kind === 'define'
        ? defined.with(statement, action.name.text.toLowerCase())
        : defined;
    }, above.defined),
  };
}

/**
 * Adds a statement to the parser's context, and keeps that context small. Ordinary statements do not affect
 * how later lines parse, so each replaces the one before. Headers stay, and so does the first `mark` or `let`
 * of a name.
 */
function withStatement(
  statements: readonly Statement[],
  statement: Statement,
): readonly Statement[] {
  if (statement.action.kind === 'define') return statements;
  if (statement.action.kind === 'cluster') return [...headersForNextTest(statements), statement];
  const last = statements.at(-1);
  const isCovered = last !== undefined && !isHeader(last) && !isHeader(statement);
  const kept = last && nameBoundBy(last);
  const isFirst =
    kept !== undefined && statements.find((one) => nameBoundBy(one) === kept) === last;
  return [...(isCovered && !isFirst ? statements.slice(0, -1) : statements), statement];
}

function withLatestRequest(
  requests: readonly Statement[],
  statement: Statement,
): readonly Statement[] {
  if (statement.action.kind === 'cluster') return [];
  const client = clientOf(statement);
  if (client === undefined) return requests;
  return [...requests.filter((other) => clientOf(other) !== client), statement];
}

/** The name that a `let` or `mark` introduces for later lines. */
function nameBoundBy({ action }: Statement): string | undefined {
  if (action.kind === 'let') return `$${action.name.text}`;
  return action.kind === 'mark' ? 'marked' : undefined;
}

/** What a new test needs: its own header lines, the last `edition`, and the last `use` of each file. */
function headersForNextTest(statements: readonly Statement[]): readonly Statement[] {
  const end = statements.findLastIndex((each) => !isHeader(each) || each.action.kind === 'cluster');
  const names = statements.map(({ action }) => {
    if (action.kind === 'edition') return 'the edition';
    return action.kind === 'use' ? `use ${action.path.text}` : undefined;
  });
  const last = new Map(names.map((name, at) => [name, at]));
  // A line such as `no convergence` has ended the test above, unless the next one had begun.
  const opening = statements.findIndex(
    ({ action }, at) => at > end && describesNextTest(action.kind),
  );
  const first = end < 0 ? 0 : opening < 0 ? Infinity : opening;
  return statements.filter(
    (_, at) => at >= first || (names[at] !== undefined && last.get(names[at]) === at),
  );
}

/** Whether a statement begins or describes a test, instead of doing something in it. */
export function describesTest({ action }: Statement): boolean {
  return statementKinds.get(action.kind)?.describe !== undefined && action.kind !== 'define';
}

/** Whether a statement describes the test or is a `define`, so that there is nothing to execute. */
export function isHeader(statement: Statement): boolean {
  return describesTest(statement) || statement.action.kind === 'define';
}

/** Sets the size of the last `cluster of` to `nodes`, so that new input can name nodes that have joined since. */
export function withClusterSize(above: PrecedingInput, nodes: number): PrecedingInput {
  const at = above.statements.findLastIndex(({ action }) => action.kind === 'cluster');
  const statements = above.statements.map((statement, offset) => {
    const { action, span } = statement;
    if (offset !== at || action.kind !== 'cluster') return statement;
    const size = { kind: 'number', value: nodes, text: `${nodes}`, span } as const;
    const options = action.options.filter(({ kind }) => kind !== 'learners');
    return { span, action: { ...action, size, options } };
  });
  return { ...above, statements };
}
