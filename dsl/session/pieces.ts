// A text that grows piece by piece: each piece is parsed by itself, knowing only what it can refer to above it. So a
// line costs the same, however many there are already.

import type { EditionName } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import { kinds } from '../statements/kinds.ts';
import { type ParsedFile, parseFile } from '../syntax/parse-file.ts';
import type { FilePort, TextAbove } from '../syntax/source.ts';
import type { Limits } from '../syntax/limits.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { clientOf } from '../syntax/each-statement.ts';
import { linesOf } from '../syntax/tokens.ts';
import { calledBy, Defined } from './defined.ts';

/** Some whole lines: a statement with its block and its golden lines, or lines without a statement. */
export interface Chunk {
  readonly text: string;
  /** How many `end`s are missing at its end. */
  readonly open: number;
}

/** Splits a text into chunks. Joined by line ends, they are the text again. Only the last may be open. */
export function chunksOf(text: string): readonly Chunk[] {
  const chunks: { lines: string[]; open: number; isSilent: boolean }[] = [];
  for (const line of text.split(/\r\n|\n|\r/)) {
    const word = /^\s*([a-z]+|>|#|\/\/|$)/i.exec(line)?.[1]?.toLowerCase();
    const isSilent = word === '' || word === '#' || word === '//';
    const last = chunks.at(-1);
    const belongs =
      last !== undefined && (last.open > 0 || word === '>' || (isSilent && last.isSilent));
    const chunk = belongs ? last : { lines: [], open: 0, isSilent };
    if (!belongs) chunks.push(chunk);
    chunk.lines.push(line);
    // `repeat 3 times: tick` is a whole block.
    if ((word === 'repeat' && !/^[^#/]*:\s*[a-z]/i.test(line)) || word === 'define')
      chunk.open += 1;
    else if (word === 'end') chunk.open = Math.max(0, chunk.open - 1);
  }
  return chunks.map(({ lines, open }) => ({ text: lines.join('\n'), open }));
}

/** The text above a piece. Its `define` statements are apart from the others. */
export interface Above extends TextAbove {
  readonly defined: Defined;
}

/** A chunk that was parsed. */
export interface Piece {
  readonly text: string;
  /** Its statements outside blocks, header lines included. */
  readonly statements: readonly Statement[];
  /** The test it belongs to, as far as it is known at the end of the parsed text; null before the first. */
  readonly test: TestCase | null;
  /** How many tests its `cluster of` begins, one for each value of the `for` lines; 0 without one. */
  readonly begins: number;
  readonly above: Above;
}

/** What pieces are parsed with. */
export interface Reading {
  /** The path that errors and failures name. */
  readonly name: string;
  readonly files?: FilePort;
  readonly limits?: Partial<Limits>;
  readonly edition?: EditionName | undefined;
}

export const NOTHING_ABOVE: Above = { text: '', lines: 0, statements: [], defined: new Defined() };

/** Parses a text below others. */
export function readBelow(above: Above, text: string, reading: Reading): ParsedFile {
  const readWith = (names: readonly string[]): ParsedFile => {
    const statements = [...above.statements, ...above.defined.reachedBy(names)];
    statements.sort((one, other) => one.span.line - other.span.line);
    return readWithHeaders({ ...above, statements }, text, reading);
  };
  const words = [...linesOf(text)].flatMap(({ tokens }) =>
    tokens.map(({ image }) => image.toLowerCase()),
  );
  const file = readWith([...words, ...calledBy(above.statements)]);
  // Any name may be the one that was misspelt.
  const isUnknown = file.diagnostics.some(({ code }) => code === 'unknown-command');
  return isUnknown ? readWith(above.defined.names) : file;
}

/** Header lines at the end of the text may wait for their `cluster of`. */
function readWithHeaders(above: TextAbove, text: string, reading: Reading): ParsedFile {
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
export function piecesOf(
  text: string,
  file: ParsedFile,
  above: Above,
  current: TestCase | null,
  wanted = current?.name,
): readonly Piece[] {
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
    before = below(piece);
    return piece;
  });
}

/** The text above the one that follows a piece. */
export function below({ text, statements, above }: Omit<Piece, 'test' | 'begins'>): Above {
  return {
    text: `${above.text}${text}\n`,
    lines: above.lines + text.split('\n').length,
    statements: statements.reduce(withStatement, above.statements),
    requests: statements.reduce(withRequest, above.requests ?? []),
    defined: statements.reduce((defined, statement) => {
      const { action } = statement;
      return action.kind === 'define'
        ? defined.with(statement, action.name.text.toLowerCase())
        : defined;
    }, above.defined),
  };
}

/** Of several statements in a row the last is kept: like the others, it says nothing about the lines below. Only `mark` and `let` do. */
function withStatement(
  statements: readonly Statement[],
  statement: Statement,
): readonly Statement[] {
  if (statement.action.kind === 'define') return statements;
  if (statement.action.kind === 'cluster') return [...forNextTest(statements), statement];
  const last = statements.at(-1);
  const isCovered = last !== undefined && !isHeader(last) && !isHeader(statement);
  const kept = last && rememberedBy(last);
  const isFirst =
    kept !== undefined && statements.find((one) => rememberedBy(one) === kept) === last;
  return [...(isCovered && !isFirst ? statements.slice(0, -1) : statements), statement];
}

function withRequest(requests: readonly Statement[], statement: Statement): readonly Statement[] {
  if (statement.action.kind === 'cluster') return [];
  const client = clientOf(statement);
  if (client === undefined) return requests;
  return [...requests.filter((other) => clientOf(other) !== client), statement];
}

/** What a statement lets the lines below it name. */
function rememberedBy({ action }: Statement): string | undefined {
  if (action.kind === 'let') return `$${action.name.text}`;
  return action.kind === 'mark' ? 'marked' : undefined;
}

/** What a new test needs: its own header lines, the last `edition`, and the last `use` of each file. */
function forNextTest(statements: readonly Statement[]): readonly Statement[] {
  const end = statements.findLastIndex((each) => !isHeader(each) || each.action.kind === 'cluster');
  const names = statements.map(({ action }) => {
    if (action.kind === 'edition') return 'the edition';
    return action.kind === 'use' ? `use ${action.path.text}` : undefined;
  });
  const last = new Map(names.map((name, at) => [name, at]));
  return statements.filter(
    (_, at) => at > end || (names[at] !== undefined && last.get(names[at]) === at),
  );
}

/** Whether a statement begins or describes a test, instead of doing something in it. */
export function describesTest({ action }: Statement): boolean {
  return kinds.get(action.kind)?.describe !== undefined && action.kind !== 'define';
}

/** The same, or it defines something. */
export function isHeader(statement: Statement): boolean {
  return describesTest(statement) || statement.action.kind === 'define';
}

/** The same with so many nodes in the last cluster: nodes that joined later can be named as well. */
export function withNodes(above: Above, nodes: number): Above {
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
