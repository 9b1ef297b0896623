// The width of text in a monospaced font, as in a terminal.

import stringWidth from 'fast-string-width';

/** The terminal columns that a text takes. A wide character takes two, a tab one, and a combining mark none. */
export function cellsOf(text: string): number {
  return stringWidth(text, { tabWidth: 1, controlWidth: 1 });
}
