// How long the manual is, apart from what `npm run docs` generates.

export interface Size {
  readonly bytes: number;
  readonly words: number;
}

/** Whether a path from the repository's root is the README or a page below docs/. */
export function isInManual(path: string): boolean {
  return /^(README|docs\/.+)\.md$/.test(path);
}

/** A text without the spaces and dashes that align its tables. */
function unpadded(text: string): string {
  return text.replace(/ {2,}/g, ' ').replace(/-{3,}/g, '--');
}

/** A word has a letter or a digit, so the bars of a table do not count. */
export function sizeOf(texts: readonly string[]): Size {
  const written = unpadded(texts.join('').replace(/<!-- generated: [^]*?<!-- end -->/g, ''));
  const words = written.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word));
  return { bytes: Buffer.byteLength(written), words: words.length };
}
