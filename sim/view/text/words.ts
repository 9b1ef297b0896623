// Number formatting and line wrapping for all reports.

import { wrapAnsi } from 'fast-wrap-ansi';
import { grouped } from '../../index.ts';
import { hardWrapped, cellsOf } from './printable.ts';

export { grouped };

/** A count with its noun: `1 tick`, `2 ticks`, `1,000 ticks`. */
export function counted(count: number, noun: string): string {
  return `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** Abbreviates a count below a billion to at most four characters: `987`, `1.2k`, `98k`, `1.2M`. */
export function shortCount(count: number): string {
  if (count < 1000) return String(count);
  const [unit, suffix] = count < 1_000_000 ? [1000, 'k'] : [1_000_000, 'M'];
  const tenths = Math.trunc((count * 10) / unit);
  if (tenths >= 100) return `${Math.trunc(tenths / 10)}${suffix}`;
  return `${Math.trunc(tenths / 10)}.${tenths % 10}${suffix}`;
}

/**
 * Shortens a text to `width` characters by removing its middle, where names differ least:
 * `scenari…tion.raft`.
 */
export function shortened(text: string, width: number): string {
  const characters = [...text];
  if (characters.length <= width) return text;
  if (width < 2) return '…'.slice(0, Math.max(0, width));
  const tail = Math.ceil((width - 1) * 0.6);
  return `${characters.slice(0, width - 1 - tail).join('')}…${characters.slice(-tail).join('')}`;
}

/**
 * Breaks a text into lines of at most `width` cells at spaces. A longer word gets a line of
 * its own.
 */
export function wrapped(text: string, width: number): string[] {
  return text.length <= width ? [text] : wrapAnsi(text, width).split('\n');
}

/**
 * Breaks a text into lines of at most `width` cells, also inside long words. Later lines are
 * indented further.
 */
export function wrappedWithHangingIndent(text: string, width: number): string[] {
  if (cellsOf(text) <= width) return [text];
  const indent = /^ */.exec(text)?.[0] ?? '';
  const room = width - indent.length;
  return hardWrapped(text.trimStart(), room, room - 2).map((line, at) =>
    at === 0 ? indent + line : `${indent}  ${line}`,
  );
}

/** Indents lines, except empty ones. */
export function indented(lines: readonly string[], by = '  '): string[] {
  return lines.map((line) => (line === '' ? '' : by + line));
}

/** Replaces control characters by dots, so that a file cannot control the terminal. */
export function withoutControlCharacters(text: string): string {
  // eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
  return text.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, '·');
}
