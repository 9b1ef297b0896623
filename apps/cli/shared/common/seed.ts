// Validates `--seed`. Any text is a seed, as in a `seed` line, unless it is probably a typo.

import { randomInt } from 'node:crypto';
import { nearest } from '../../../../dsl/index.ts';
import { UsageError } from '../../../system/common/exit.ts';

/** The seed that was typed, or a new one for `random`. Throws a `UsageError`. */
export function resolveSeedOption(typed: string): {
  readonly seed: string;
  readonly isDrawn: boolean;
} {
  if (typed.toLowerCase() === 'random') {
    return { seed: String(randomInt(1, 1_000_000_000)), isDrawn: true };
  }
  const shown = JSON.stringify(typed);
  // A `seed` line cannot contain these control characters, so the run could not be saved.
  const isUnwritable = /(?![\t\n\r])\p{Cc}/u.test(typed);
  if (isUnwritable || typed.trim() === '' || /^-(?![0-9]+$)/.test(typed)) {
    throw new UsageError(
      `${shown} cannot be a seed`,
      'type a number as in --seed 42, a word as in --seed river, or --seed random',
    );
  }
  if (nearest(typed, ['random']) === undefined) return { seed: typed, isDrawn: false };
  throw new UsageError(
    `${shown} as a seed looks like a mistyped \`random\``,
    'type --seed random, or another word: any word is a seed that gives the same run each time',
  );
}
