// The `--pace` values of release 0.1.0. They still work, but the help does not show them.

const PACE_BY_DEPRECATED_NAME = new Map([
  ['storm', 'steady'],
  ['script', 'stepwise'],
]);

/** Returns the command line with old `--pace` values replaced by their current names. */
export function withCurrentPaceNames(words: readonly string[]): string[] {
  return words
    .flatMap((word) =>
      word.startsWith('--pace=') ? ['--pace', word.slice('--pace='.length)] : word,
    )
    .map((word, offset, all) =>
      all[offset - 1] === '--pace' ? (PACE_BY_DEPRECATED_NAME.get(word) ?? word) : word,
    );
}
