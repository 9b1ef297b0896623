// Errors and warnings about a scenario file: collecting them, printing them, and suggesting corrections.

import leven from 'leven';
import { cellsOf } from '../../sim/index.ts';

/** A stretch of source text. Lines and columns are from 1, columns count UTF-16 code units; the end is exclusive. */
export interface Span {
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

/** An error or warning about a scenario file. */
export interface Diagnostic {
  /** A stable name of the rule, such as `unknown-property`. */
  readonly code: string;
  readonly severity: 'error' | 'warning';
  readonly file: string;
  readonly span: Span;
  /** One sentence: what was expected and what is there. */
  readonly message: string;
  /** What to type instead. */
  readonly hint?: string;
  /** Alternative edits that apply the hint, the likeliest first. */
  readonly fixes?: readonly Fix[];
  /** @internal For an ambiguous line that used to run with a warning: the edit that keeps that reading. */
  readonly formerReading?: Fix;
}

/** An edit that replaces `span` by `text`. An empty span inserts, and an empty text deletes. */
export interface Fix {
  readonly span: Span;
  readonly text: string;
}

/** A hint with replacements that an editor can apply as quick fixes. */
export interface Hint {
  readonly text: string;
  /** Alternative texts for the diagnostic's span. */
  readonly replacements: readonly string[];
  /** For an ambiguous line: an unambiguous text that does what the parser has read. */
  readonly literal?: string | undefined;
  /** The span to replace, if it differs from the diagnostic's span. */
  readonly span?: Span;
}

/** A callback that reports a diagnostic. It does not throw, so validation continues after an error. */
export type ReportDiagnostic = (
  code: string,
  span: Span,
  message: string,
  hint?: string | Hint,
) => void;

/** Discards diagnostics. The parser recognises this callback, and skips the costly search for a hint. */
export const IGNORE_DIAGNOSTICS: ReportDiagnostic = () => undefined;

/**
 * Collects the diagnostics of any number of files, without duplicates. Errors and warnings each have their
 * own count up to `limit`, so that warnings can never crowd out an error.
 */
export class DiagnosticSink {
  private readonly found: Diagnostic[] = [];
  private readonly seen = new Set<string>();
  private readonly limit: number;
  private readonly counts = { error: 0, warning: 0 };

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Whether any error was reported, in which case no test may run. */
  get failed(): boolean {
    return this.counts.error > 0;
  }

  /** Whether the error limit is reached, so that further diagnostics are dropped. Warnings do not count. */
  get isFull(): boolean {
    return this.counts.error >= this.limit;
  }

  add(diagnostic: Diagnostic): void {
    const { file, span, code, message, severity } = diagnostic;
    const key = `${severity}:${file}:${span.line}:${span.column}:${code}:${message}`;
    if (this.seen.has(key)) return;
    if (this.isFull || this.counts[severity] >= this.limit) return;
    this.counts[severity] += 1;
    this.seen.add(key);
    this.found.push(diagnostic);
  }

  /** A reporter of errors in `file`. */
  errorsIn(file: string): ReportDiagnostic {
    return (code, span, message, hint) =>
      this.add(makeDiagnostic('error', file, code, span, message, hint));
  }

  /** All diagnostics, grouped by file in order of first appearance, and sorted by position within each file. */
  list(): readonly Diagnostic[] {
    const files = [...new Set(this.found.map((diagnostic) => diagnostic.file))];
    const sorted = this.found.toSorted(
      (a, b) =>
        files.indexOf(a.file) - files.indexOf(b.file) ||
        a.span.line - b.span.line ||
        a.span.column - b.span.column,
    );
    const last = sorted.at(-1);
    if (!this.isFull || last === undefined) return sorted;
    const message = `only the first ${this.limit} problems are shown; the rest of the file was not read`;
    return [...sorted, makeDiagnostic('error', last.file, 'too-many-problems', last.span, message)];
  }
}

export function makeDiagnostic(
  severity: 'error' | 'warning',
  file: string,
  code: string,
  span: Span,
  message: string,
  hint?: string | Hint,
): Diagnostic {
  const bare = { code, severity, file, span, message };
  if (hint === undefined) return bare;
  if (typeof hint === 'string') return { ...bare, hint };
  const fixes = hint.replacements.map((text) => ({ span: hint.span ?? span, text }));
  return { ...bare, hint: hint.text, ...(fixes.length === 0 ? {} : { fixes }) };
}

/**
 * A diagnostic as plain text: `file:line:column: error: message`, the source line with the one before it,
 * a caret under the place, and the hint. `source` is the text of the diagnostic's file.
 */
export function renderDiagnostic(diagnostic: Diagnostic, source: string): string {
  const { file, span, severity, message, hint } = diagnostic;
  const parts = [`${file}:${span.line}:${span.column}: ${severity}: ${message}`];
  parts.push(...codeFrame(span, source));
  if (hint !== undefined) parts.push(`hint: ${hint}`);
  return parts.join('\n');
}

/** The widest piece of a source line that a code frame shows. */
const FRAME_WIDTH = 96;

function codeFrame(span: Span, source: string): string[] {
  const [before, line] = linesAround(source, span.line);
  if (line === undefined) return [];
  const gutter = String(span.line).length;
  const offset = Math.min(span.column - 1, line.length);
  const from = offset > FRAME_WIDTH - 16 ? offset - 40 : 0;
  const shown = line.slice(from, from + FRAME_WIDTH);
  const ahead = (from > 0 ? '…' : '') + line.slice(from, offset);
  const end = span.endLine > span.line ? line.length : Math.min(span.endColumn - 1, line.length);
  const width = Math.max(1, Math.min(end - offset, from + FRAME_WIDTH - offset));
  const text = (from > 0 ? '…' : '') + shown + (from + FRAME_WIDTH < line.length ? '…' : '');
  const frame: string[] = [];
  if (before !== undefined && before.trim() !== '' && before.length <= FRAME_WIDTH) {
    frame.push(` ${String(span.line - 1).padStart(gutter)} | ${maskUnprintable(before)}`);
  }
  frame.push(` ${span.line} | ${maskUnprintable(text)}`);
  const carets = whitespaceAsWideAs(line.slice(offset, offset + width)).replace(/./g, '^');
  frame.push(
    ` ${' '.repeat(gutter)} | ${whitespaceAsWideAs(ahead)}${carets === '' ? '^' : carets}`,
  );
  return frame;
}

/** Whitespace as wide as `text`. Tabs are kept, so that the caret lines up with any tab width. */
function whitespaceAsWideAs(text: string): string {
  const parts = maskUnprintable(text).split('\t');
  return parts.map((part) => ' '.repeat(cellsOf(part))).join('\t');
}

/** The text that a span covers; the rest of its first line when it covers several. */
export function textAt(source: string, span: Span): string {
  const [, line = ''] = linesAround(source, span.line);
  return line.slice(span.column - 1, span.endLine > span.line ? undefined : span.endColumn - 1);
}

/** The given line (from 1) and the one before it. */
function linesAround(source: string, line: number): [string | undefined, string | undefined] {
  const ending = /\r\n|\n|\r/g;
  let start = 0;
  let before: string | undefined;
  for (let number = 1; ; number += 1) {
    const match = ending.exec(source);
    const text = source.slice(start, match === null ? source.length : match.index);
    if (number === line) return [before, text];
    if (match === null) return [before, undefined];
    before = text;
    start = ending.lastIndex;
  }
}

const UNPRINTABLE =
  // eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200b-\u200f\u2028-\u202e\ufeff]/g;

/** Replaces control and invisible characters by a dot, so that the text is safe to print in a terminal. */
function maskUnprintable(text: string): string {
  return text.replace(UNPRINTABLE, '·');
}

/** The candidate closest to `word` by edit distance, ignoring case. Undefined if none is within `most` edits. */
export function nearest(
  word: string,
  candidates: Iterable<string>,
  most: number = Math.floor(Math.max(word.length, 3) / 3),
): string | undefined {
  const wanted = word.toLowerCase();
  let best: string | undefined;
  let bestDistance = most + 1;
  for (const candidate of candidates) {
    // `uncommitted` is close to `committed`, but means the opposite.
    if (wanted === `un${candidate.toLowerCase()}`) continue;
    const distance = editDistance(wanted, candidate.toLowerCase(), bestDistance);
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}

/** Like `nearest`, but returns all candidates that tie for the smallest edit distance. */
export function allNearestSpellings(word: string, candidates: Iterable<string>): readonly string[] {
  const all = [...candidates];
  const near = nearest(word, all);
  if (near === undefined) return [];
  const distance = editDistance(word.toLowerCase(), near.toLowerCase(), Infinity);
  return all.filter((other) => nearest(word, [other], distance) !== undefined);
}

/** A hint to replace the statement at `span` by `line`. `remark` is appended to the hint's text. */
export function replacementHint(span: Span, line: string, remark = ''): Hint {
  return { text: `write \`${line}\`${remark}`, replacements: [line], span };
}

/** A quick fix that inserts `text` as a new line above a span. */
export function insertLineAbove({ line }: Span, text: string): Omit<Hint, 'text'> {
  return { span: { line, column: 1, endLine: line, endColumn: 1 }, replacements: [`${text}\n`] };
}

/** A "did you mean …?" hint, with a quick fix for each replacement. */
export function didYouMean(...replacements: readonly string[]): Hint {
  return { text: `did you mean \`${replacements.join('` or `')}\`?`, replacements };
}

/**
 * A hint for an unknown word. It suggests the closest spellings, or else the candidates with the same prefix,
 * or else all candidates. Undefined if that list would be empty or too long.
 */
export function spellingHint(word: string, candidates: readonly string[]): Hint | undefined {
  const near = allNearestSpellings(word, candidates);
  if (near.length > 0) return didYouMean(...near.slice(0, 2));
  const start = word.slice(0, 4).toLowerCase();
  const alike = candidates.filter((candidate) => candidate.toLowerCase().startsWith(start));
  if (alike.length === 1) return didYouMean(...alike);
  const listed = alike.length > 0 ? alike : candidates;
  if (listed.length === 0 || listed.length > 40) return undefined;
  return { text: `use one of: ${listed.join(', ')}`, replacements: [] };
}

/** The text of the hint for an unknown word, such as "did you mean `leader`?". See `spellingHint`. */
export function suggestion(word: string, candidates: readonly string[]): string | undefined {
  return spellingHint(word, candidates)?.text;
}

/** The edit distance, counting one swap of neighbours as one edit. May return `bound` for any greater distance. */
function editDistance(a: string, b: string, bound: number): number {
  if (Math.abs(a.length - b.length) >= bound) return bound;
  const plain = leven(a, b);
  // A swap replaces two edits, so it saves at most one.
  if (plain < 2 || plain > bound) return plain;
  const swaps = [...a.slice(1)].map((next, at) => a.slice(0, at) + next + a[at] + a.slice(at + 2));
  return Math.min(plain, ...swaps.map((swapped) => 1 + leven(swapped, b)));
}

/**
 * The ambiguities in which the parsed meaning is not the likeliest: a misleading wording, a group that a
 * membership change makes unclear, a statement that would be sent as commands, and a `when` for an event on a set.
 */
export type AmbiguityFamily = 'misreading' | 'group' | 'data' | 'trigger';
