// Makes texts from scenarios safe to draw. Characters that are invisible or could control the
// terminal are replaced by a visible sign.

import { wrapAnsi } from 'fast-wrap-ansi';
import { cellsOf } from '../../index.ts';

export { cellsOf };

/**
 * Control characters, marks of writing direction, line separators, unpaired surrogates and
 * non-characters.
 */
const UNPRINTABLE_CHARACTERS =
  // eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
  /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff\ufffe\uffff]|\p{Surrogate}/gu;

/**
 * The text with `␊` for a line feed, `␛` for an escape, and `‹202E›` for other invisible
 * characters.
 */
export function printable(text: string): string {
  return text.replace(UNPRINTABLE_CHARACTERS, (character) => {
    const code = character.charCodeAt(0);
    if (code < 0x20) return String.fromCharCode(0x2400 + code);
    return code === 0x7f ? '␡' : `‹${code.toString(16).toUpperCase().padStart(4, '0')}›`;
  });
}

/**
 * Breaks a text into lines of at most `cells` cells, and later ones of at most `later`. It breaks
 * at spaces, and inside words that are longer than a line.
 */
export function hardWrapped(text: string, cells: number, later = cells): string[] {
  const linesOf = (part: string, width: number): string[] =>
    wrapAnsi(part, Math.max(2, width), { hard: true }).split('\n');
  const whole = text.normalize().trim();
  const lines = linesOf(whole, cells);
  if (later === cells || lines.length === 1) return lines;
  return [lines[0], ...linesOf(whole.slice(lines[0].length), later)];
}
