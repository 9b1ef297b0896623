// Fits a diagnostic into the width of a terminal: sentences are wrapped, and the source line is cut
// around the caret.

import { cellsOf } from './printable.ts';
import { wrappedWithHangingIndent } from './words.ts';

/** A diagnostic that fits into the width. */
export interface FittedDiagnostic {
  /** The position and the message. */
  readonly place: readonly string[];
  /** The source lines with the caret, and the hint. */
  readonly rest: readonly string[];
}

/** A line of a source excerpt: the gutter with its line number, and the text after the bar. */
interface FrameLine {
  readonly gutter: string;
  readonly text: string;
}

/** The largest width of a tab. */
const TAB_CELLS = 8;
/** The smallest width for source text. */
const SOURCE_WIDTH_MIN = 4;

/**
 * Fits the output of `renderDiagnostic` into `width` cells. Nothing changes if there is enough
 * room.
 */
export function fitDiagnostic(text: string, width: number): FittedDiagnostic {
  const [place = '', ...rest] = text.split('\n');
  const frame: FrameLine[] = [];
  const hints: string[] = [];
  for (const line of rest) {
    const [, gutter, source] = /^( +\d* \| )([^]*)$/.exec(line) ?? [];
    if (gutter === undefined || source === undefined) hints.push(line);
    else frame.push({ gutter, text: source });
  }
  return {
    place: wrappedWithHangingIndent(place, width),
    rest: [
      ...fittedFrame(frame, width),
      ...hints.flatMap((hint) => wrappedWithHangingIndent(hint, width)),
    ],
  };
}

function fittedFrame(lines: readonly FrameLine[], width: number): string[] {
  const whole = lines.map(({ gutter, text }) => gutter + text);
  const caret = lines.at(-1);
  const source = lines.at(-2);
  if (caret === undefined || source === undefined) return whole;
  if (width === Infinity || whole.every((line) => widthWithTabs(line) <= width)) return whole;
  const room = Math.max(SOURCE_WIDTH_MIN, width - cellsOf(caret.gutter));
  const before = lines
    .slice(0, -2)
    .map(({ gutter, text }) => gutter + cut(untabbed(text), 0, room));
  const marked = markedLine(untabbed(source.text), caret.text, room);
  return [...before, source.gutter + marked.text, caret.gutter + marked.caret];
}

/** The part of a source line around its caret, and the caret for the line below. */
function markedLine(
  source: string,
  caret: string,
  room: number,
): { readonly text: string; readonly caret: string } {
  const offset = offsetAtColumn(source, caret.indexOf('^'));
  const end = offsetAtColumn(source, caret.lastIndexOf('^') + 1);
  const fits = cellsOf(source) <= room || cellsOf(source.slice(0, end)) < room;
  const from = fits ? 0 : startOf(source, offset, room);
  const ahead = ellipsis(from) + source.slice(from, offset);
  const indent = cellsOf(ahead);
  const cells = Math.max(1, Math.min(cellsOf(source.slice(offset, end)), room - indent));
  return { text: cut(source, from, room), caret: ' '.repeat(indent) + '^'.repeat(cells) };
}

/** Where the visible part begins. A third of the width is left for the text before the caret. */
function startOf(source: string, offset: number, room: number): number {
  let from = offset;
  while (from > 0 && cellsOf(source.slice(from - 1, offset)) <= Math.trunc(room / 3) - 1) from -= 1;
  return skipLowSurrogate(source, from);
}

/** The offset in a text after a number of cells. */
function offsetAtColumn(text: string, cells: number): number {
  let at = 0;
  let left = cells;
  for (const character of text) {
    if (left <= 0) break;
    left -= cellsOf(character);
    at += character.length;
  }
  return at;
}

/** An offset in a text. If it is inside a surrogate pair, the offset after it. */
function skipLowSurrogate(text: string, at: number): number {
  return /[\udc00-\udfff]/.test(text.charAt(at)) ? at + 1 : at;
}

function cut(text: string, from: number, room: number): string {
  const shown = ellipsis(from) + text.slice(from);
  if (cellsOf(shown) <= room) return shown;
  let kept = '';
  for (const character of shown) {
    if (cellsOf(kept + character) >= room) break;
    kept += character;
  }
  return `${kept}…`;
}

function ellipsis(from: number): string {
  return from > 0 ? '…' : '';
}

/** Replaces tabs by spaces, because the width of a tab depends on the terminal. */
function untabbed(text: string): string {
  return text.replaceAll('\t', ' ');
}

function widthWithTabs(line: string): number {
  return cellsOf(line) + line.split('\t').slice(1).length * (TAB_CELLS - 1);
}
