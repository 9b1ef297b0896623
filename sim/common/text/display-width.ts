// The width of text in a monospaced font, as in a terminal.

/** The terminal columns that a text takes. A wide character takes two, and a combining mark none. */
export function cellsOf(text: string): number {
  let cells = 0;
  for (const letter of text) cells += characterWidth(letter);
  return cells;
}

function characterWidth(letter: string): number {
  const code = letter.codePointAt(0) ?? 0;
  if (code < 0x300) return 1;
  if (/\p{Mark}/u.test(letter) || code === 0x200d) return 0;
  return WIDE_CHARACTER_RANGES.some(([from, to]) => code >= from && code <= to) ? 2 : 1;
}

/** Blocks whose letters are two columns wide. Source: Unicode Standard Annex 11, East Asian Width. */
const WIDE_CHARACTER_RANGES: readonly (readonly [number, number])[] = [
  [0x1100, 0x115f],
  [0x2e80, 0xa4cf],
  [0xac00, 0xd7a3],
  [0xf900, 0xfaff],
  [0xfe30, 0xfe6f],
  [0xff00, 0xff60],
  [0xffe0, 0xffe6],
  [0x1f300, 0x1faff],
  [0x20000, 0x3fffd],
];
