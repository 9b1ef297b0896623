// The words of 0.1.0. They work, but the help does not show them.

const OLD_PACES = new Map([
  ['storm', 'steady'],
  ['script', 'stepwise'],
]);

/** A command line with today's values of `--pace`. */
export function currentWords(words: readonly string[]): string[] {
  return words
    .flatMap((word) =>
      word.startsWith('--pace=') ? ['--pace', word.slice('--pace='.length)] : word,
    )
    .map((word, offset, all) =>
      all[offset - 1] === '--pace' ? (OLD_PACES.get(word) ?? word) : word,
    );
}
