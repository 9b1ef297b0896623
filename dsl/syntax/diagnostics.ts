// What a file's author got wrong: where, what was expected, what is there, what to type instead.

import { cellsOf } from '../../sim/index.ts';

/** A stretch of source text. Lines and columns are from 1, columns count UTF-16 code units; the end is exclusive. */
export interface Span {
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

/** One mistake, or one remark, about a file. */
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
  /** The hint as changes of the text, the likeliest first. One of them is enough. */
  readonly fixes?: readonly Fix[];
}

/** A text that replaces a stretch of the source. Either can be empty. */
export interface Fix {
  readonly span: Span;
  readonly text: string;
}

/** A hint that a program can follow. */
export interface Hint {
  readonly text: string;
  /** What can replace the marked text. */
  readonly replacements: readonly string[];
  /** What they replace, if that is not the marked text. */
  readonly span?: Span;
}

/** How checks report: they say what is wrong and go on. */
export type Accept = (code: string, span: Span, message: string, hint?: string | Hint) => void;

/** For a caller that only asks whether something is right. Checks can then skip the search for a hint. */
export const SILENT: Accept = () => undefined;

/** Collects diagnostics of any number of files, each mistake once, up to a limit. */
export class DiagnosticSink {
  private readonly found: Diagnostic[] = [];
  private readonly seen = new Set<string>();
  private readonly limit: number;
  private readonly counts = { error: 0, warning: 0 };

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Whether anything that forbids running was reported. */
  get failed(): boolean {
    return this.counts.error > 0;
  }

  /** Whether what is reported from here on is not kept. No number of warnings stops a file. */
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
  errorsIn(file: string): Accept {
    return (code, span, message, hint) =>
      this.add(makeDiagnostic('error', file, code, span, message, hint));
  }

  /** Everything reported, by file in the order of their first diagnostic, then by place. */
  list(): readonly Diagnostic[] {
    const files = [...new Set(this.found.map((diagnostic) => diagnostic.file))];
    const sorted = [...this.found].sort(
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
    frame.push(` ${String(span.line - 1).padStart(gutter)} | ${visible(before)}`);
  }
  frame.push(` ${span.line} | ${visible(text)}`);
  const carets = blankLike(line.slice(offset, offset + width)).replace(/./g, '^');
  frame.push(` ${' '.repeat(gutter)} | ${blankLike(ahead)}${carets === '' ? '^' : carets}`);
  return frame;
}

/** As many spaces as a text has columns. Tabs stay tabs, so that what follows is aligned for any width of tabs. */
function blankLike(text: string): string {
  const parts = visible(text).split('\t');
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

/** Replaces what a terminal would act upon by a dot. */
function visible(text: string): string {
  return text.replace(UNPRINTABLE, '·');
}

/**
 * The candidate that `word` most probably meant, or undefined when none is within `most` edits. Case does not
 * count.
 */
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

/** All candidates that are as near to a word as the nearest one. */
export function nearestOf(word: string, candidates: Iterable<string>): readonly string[] {
  const all = [...candidates];
  const near = nearest(word, all);
  if (near === undefined) return [];
  const distance = editDistance(word.toLowerCase(), near.toLowerCase(), Infinity);
  return all.filter((other) => nearest(word, [other], distance) !== undefined);
}

/** Suggests another statement for the one at a span. `remark` follows it in the sentence. */
export function writeInstead(span: Span, line: string, remark = ''): Hint {
  return { text: `write \`${line}\`${remark}`, replacements: [line], span };
}

/** The part of a hint that puts a new line above the one of a span. */
export function lineAbove({ line }: Span, text: string): Omit<Hint, 'text'> {
  return { span: { line, column: 1, endLine: line, endColumn: 1 }, replacements: [`${text}\n`] };
}

/** Suggests some words for the marked one. */
export function didYouMean(...replacements: readonly string[]): Hint {
  return { text: `did you mean \`${replacements.join('` or `')}\`?`, replacements };
}

/** `did you mean …?`, or else what begins alike, or else all that is possible if that is a short list. */
export function nearestHint(word: string, candidates: readonly string[]): Hint | undefined {
  const near = nearestOf(word, candidates);
  if (near.length > 0) return didYouMean(...near.slice(0, 2));
  const start = word.slice(0, 4).toLowerCase();
  const alike = candidates.filter((candidate) => candidate.toLowerCase().startsWith(start));
  if (alike.length === 1) return didYouMean(...alike);
  const listed = alike.length > 0 ? alike : candidates;
  if (listed.length === 0 || listed.length > 40) return undefined;
  return { text: `use one of: ${listed.join(', ')}`, replacements: [] };
}

/** The same as a sentence. */
export function suggestion(word: string, candidates: readonly string[]): string | undefined {
  return nearestHint(word, candidates)?.text;
}

/** Edits (insert, delete, replace, swap neighbours) from `a` to `b`; at least `bound` when there are that many. */
function editDistance(a: string, b: string, bound: number): number {
  if (Math.abs(a.length - b.length) >= bound) return bound;
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, offset) => offset);
  for (let row = 1; row <= a.length; row += 1) {
    const current = [row];
    for (let column = 1; column <= b.length; column += 1) {
      const same = a[row - 1] === b[column - 1];
      let cost = Math.min(
        (previous[column] ?? bound) + 1,
        (current[column - 1] ?? bound) + 1,
        (previous[column - 1] ?? bound) + (same ? 0 : 1),
      );
      const swapped = a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      if (swapped) cost = Math.min(cost, (beforePrevious[column - 2] ?? bound) + 1);
      current.push(cost);
    }
    beforePrevious = previous;
    previous = current;
  }
  return previous[b.length] ?? bound;
}
