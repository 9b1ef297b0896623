// The formatter behind `whitewater fmt`. It works on tokens, so it cannot lose any text. It normalises
// spacing, indentation, the case of keywords and blank lines, and moves a misplaced `seed` above its
// `cluster of`. It also rewrites alternative wordings in standard form, unless they are ambiguous.

import type { IToken } from 'chevrotain';
import type { Action } from '../syntax/ast.ts';
import { nestBlocks } from './blocks.ts';
import { statementKinds } from '../kinds/kinds.ts';
import { isReserved } from '../migrations/scenarios.ts';
import { type Diagnostic, DiagnosticSink } from '../syntax/diagnostics.ts';
import { KEEP_SPELLING } from '../syntax/grammar-values.ts';
import { DEFAULT_LIMITS } from '../syntax/limits.ts';
import { type LineReadResult, LineReader } from './line-reader.ts';
import { repairOldFailureFile } from '../migrations/failure-files.ts';
import { lineText, type ParsedLine, parseLine } from './standard/parser.ts';
import { canonicalName } from '../words/properties.ts';
import { isKnownEdition, USE_OR_DEFINE, isTextWithinLimits } from './source.ts';
import * as t from '../syntax/tokens.ts';
import { type Owner, ownersOf } from './between-tests.ts';

/** The formatted text, or the errors that prevented formatting. */
export type Formatted =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] };

/** One line of the result, before comments are aligned. */
interface FormattedLine {
  /** Without indentation; empty for a blank line or a comment on its own. */
  readonly code: string;
  readonly comment: string;
  readonly indent: number;
  /** The action of this line, to find where tests begin. */
  readonly action: Action | null;
}

/** Formats a scenario file, without reading the files that it imports. Formatting is idempotent. */
export function formatSource(path: string, written: string): Formatted {
  const text = repairOldFailureFile(written);
  const sink = new DiagnosticSink(DEFAULT_LIMITS.diagnostics);
  const accept = sink.errorsIn(path);
  if (!isTextWithinLimits(text, DEFAULT_LIMITS, accept))
    return { ok: false, diagnostics: sink.list() };
  const { defined, possible } = callableNames(text);
  const reader = new LineReader(defined, DEFAULT_LIMITS, () => text);
  const comments = new Map<number, string>();
  const codes = new Map<number, readonly ParsedCode[]>();
  const onComment = ({ startLine = 0, image }: IToken): void => {
    comments.set(startLine, image.replace(/^\/\//, '#').trimEnd());
  };
  for (const { line, tokens } of t.linesOf(text, onComment)) {
    if (sink.isFull) break;
    const call = possible.has(tokens[0].image.toLowerCase())
      ? parseLine(tokens, possible, DEFAULT_LIMITS, () => undefined)
      : undefined;
    const { parts, comment, ambiguity }: LineReadResult =
      call === undefined ? reader.read(tokens, accept) : { parts: [{ parsed: call, tokens }] };
    if (!isKnownEdition(parts.at(0)?.parsed, accept))
      return { ok: false, diagnostics: sink.list() };
    if (ambiguity !== undefined) {
      // Keep an ambiguous line as written. It closes any block that it opens, so one plain statement can
      // represent it in the layout.
      const parsed = parts.find(({ parsed }) => !isBlockDelimiter(parsed))?.parsed;
      codes.set(line, [{ parsed, code: lineText(tokens) }]);
      continue;
    }
    codes.set(
      line,
      parts.map(({ parsed, tokens }) => ({ parsed, code: formatTokens(tokens) })),
    );
    if (comment !== undefined)
      comments.set(line, `${comment} ${comments.get(line) ?? ''}`.trimEnd());
  }
  const parsed = [...codes.values()].flat().flatMap((code) => code.parsed ?? []);
  nestBlocks(parsed, DEFAULT_LIMITS, accept);
  if (sink.failed) return { ok: false, diagnostics: sink.list() };
  return { ok: true, text: print(withSeedsAbove(layOut(codes, comments))) };
}

/** A parsed line with its formatted text. */
interface ParsedCode {
  /** Absent if an ambiguous line translates to no statement, but to a comment, for example. */
  readonly parsed: ParsedLine | undefined;
  readonly code: string;
}

function isBlockDelimiter(line: ParsedLine): boolean {
  return line.kind !== 'statement' || 'body' in line.statement.action;
}

/**
 * The names that a file can call. `defined` has its own definitions. The formatter reads no imports, so if
 * the file has a `use`, `possible` has every unreserved word that begins a line.
 */
function callableNames(text: string): Record<'defined' | 'possible', ReadonlySet<string>> {
  const names = new Set<string>();
  const unknown = new Set<string>();
  let uses = false;
  for (const { tokens } of USE_OR_DEFINE.test(text) ? t.linesOf(text) : []) {
    const [first = '', second = ''] = tokens.slice(0, 2).map(({ image }) => image.toLowerCase());
    if (first === 'use') uses = true;
    else if (first === 'define') names.add(second);
    else if (!isReserved(first)) unknown.add(first);
  }
  return { defined: names, possible: uses ? unknown : new Set() };
}

/** Every line of the source with its indentation; runs of blank lines become one. */
function layOut(
  codes: ReadonlyMap<number, readonly ParsedCode[]>,
  comments: ReadonlyMap<number, string>,
): FormattedLine[] {
  const numbers = [...new Set([...codes.keys(), ...comments.keys()])].sort((a, b) => a - b);
  const result: FormattedLine[] = [];
  let indent = 0;
  let previous = 0;
  for (const number of numbers) {
    if (result.length > 0 && number > previous + 1) result.push(BLANK_LINE);
    previous = number;
    const comment = comments.get(number) ?? '';
    const parts = codes.get(number) ?? [];
    if (parts.length === 0) result.push({ ...BLANK_LINE, comment, indent });
    parts.forEach(({ parsed, code }, at) => {
      if (parsed?.kind === 'end') indent = Math.max(0, indent - 1);
      const action = parsed?.kind === 'statement' ? parsed.statement.action : null;
      result.push({ code, comment: at === 0 ? comment : '', indent, action });
      if (action !== null && 'body' in action) indent += 1;
    });
  }
  return result;
}

/** Moves a `seed` that is the first line inside a test above its `cluster of`. */
function withSeedsAbove(lines: FormattedLine[]): FormattedLine[] {
  const places = [...lines.keys()].filter((at) => lines[at].action !== null);
  for (let at = 2; at < places.length; at += 1) {
    const [cluster, seed, next] = places.slice(at - 2, at + 1).map((place) => lines[place].action);
    const isInside = statementKinds.get(next?.kind ?? '')?.describe === undefined;
    if (cluster?.kind === 'cluster' && seed?.kind === 'seed' && isInside)
      lines.splice(places[at - 2], 0, ...lines.splice(places[at - 1], 1));
  }
  return lines;
}

const BLANK_LINE: FormattedLine = { code: '', comment: '', indent: 0, action: null };

/** Prints the tokens of a line with canonical spacing and case. */
function formatTokens(tokens: readonly IToken[]): string {
  let code = '';
  tokens.forEach((token, offset) => {
    const before = tokens[offset - 1];
    if (before !== undefined && !hasNoSpaceBetween(before, token)) code += ' ';
    code += canonicalTokenText(token, tokens, offset);
  });
  return code;
}

const NO_SPACE_BEFORE: ReadonlySet<unknown> = new Set([
  t.Dot,
  t.DotDot,
  t.Comma,
  t.Colon,
  t.Percent,
  t.CloseRound,
  t.CloseSquare,
  t.CloseCurly,
]);
const NO_SPACE_AFTER: ReadonlySet<unknown> = new Set([
  t.Dot,
  t.DotDot,
  t.OpenRound,
  t.OpenSquare,
  t.OpenCurly,
]);

function hasNoSpaceBetween(before: IToken, token: IToken): boolean {
  return NO_SPACE_BEFORE.has(token.tokenType) || NO_SPACE_AFTER.has(before.tokenType);
}

function canonicalTokenText(token: IToken, tokens: readonly IToken[], offset: number): string {
  const { image, tokenType } = token;
  if (tokenType === t.Golden) return image.replace(/^> ?/, '> ').trimEnd();
  const isWord = tokenType.CATEGORIES?.includes(t.Word) ?? false;
  if (!isWord || token.payload === KEEP_SPELLING) return image;
  const word = image.toLowerCase();
  const name = canonicalName(image) ?? word;
  // Expand an alias such as `batch` or `window` only where it names a property. Elsewhere it is a plain word.
  const isProperty = tokens[offset - 1]?.tokenType === t.Dot || isClusterLine(tokens);
  return isProperty || name.toLowerCase() === word ? name : word;
}

function isClusterLine([first]: readonly IToken[]): boolean {
  return first?.image.toLowerCase() === 'cluster';
}

/** Puts one blank line before every test, above the comments that belong to it. */
function separateTests(lines: readonly FormattedLine[]): FormattedLine[] {
  const starts = testStarts(lines);
  const result: FormattedLine[] = [];
  lines.forEach((line, offset) => {
    if (starts.has(offset) && result.length > 0 && result.at(-1) !== BLANK_LINE)
      result.push(BLANK_LINE);
    result.push(line);
  });
  return result;
}

/** The offsets of the lines with which tests begin. */
function testStarts(lines: readonly FormattedLine[]): ReadonlySet<number> {
  const starts = new Set<number>();
  const owners = ownersByOffset(lines);
  let start: number | null = null;
  let isUnclear = false;
  lines.forEach(({ action, code, indent }, offset) => {
    if (code === '' || indent > 0) return;
    if (code === 'end' && start !== null) return;
    const owner = owners.get(offset);
    // An empty line would decide to which test the line belongs.
    isUnclear ||= owner === 'unclear';
    if (action?.kind === 'cluster') {
      if (!isUnclear) starts.add(startOfLeadingComments(lines, start ?? offset));
      start = null;
      isUnclear = false;
    } else if (owner === 'below' || (owner === undefined && isHeader(action))) {
      start ??= offset;
    } else {
      start = null;
    }
  });
  return starts;
}

function isHeader(action: Action | null): boolean {
  return action !== null && statementKinds.get(action.kind)?.describe !== undefined;
}

/** The owners of the lines between two tests. */
function ownersByOffset(lines: readonly FormattedLine[]): ReadonlyMap<number, Owner> {
  const statements = lines.flatMap(({ action, indent }, offset) => {
    if (action === null || indent > 0) return [];
    const startsParagraph = lines[startOfLeadingComments(lines, offset) - 1] === BLANK_LINE;
    return { kind: action.kind, startsParagraph, offset };
  });
  return new Map([...ownersOf(statements)].map(([at, owner]) => [statements[at].offset, owner]));
}

function startOfLeadingComments(lines: readonly FormattedLine[], start: number): number {
  let first = start;
  while (first > 0 && lines[first - 1]?.code === '' && lines[first - 1]?.comment !== '') first -= 1;
  return first;
}

/** Joins the lines into the final text, and aligns the trailing comments of consecutive lines. */
function print(laidOut: readonly FormattedLine[]): string {
  const lines = separateTests(laidOut);
  const texts: string[] = [];
  for (let offset = 0; offset < lines.length;) {
    let end = offset;
    while (hasCodeAndComment(lines[end])) end += 1;
    if (end === offset) {
      const line = lines[offset] ?? BLANK_LINE;
      texts.push(`${'  '.repeat(line.indent)}${line.code}${line.comment}`.trimEnd());
      offset += 1;
      continue;
    }
    const group = lines.slice(offset, end);
    const codes = group.map((line) => `${'  '.repeat(line.indent)}${line.code}`);
    const width = codes.reduce((widest, code) => Math.max(widest, code.length), 0);
    group.forEach((line, at) => texts.push(`${(codes[at] ?? '').padEnd(width)}  ${line.comment}`));
    offset = end;
  }
  while (texts.at(-1) === '') texts.pop();
  return texts.length === 0 ? '' : `${texts.join('\n')}\n`;
}

function hasCodeAndComment(line: FormattedLine | undefined): boolean {
  return line !== undefined && line.code !== '' && line.comment !== '';
}
