// Whether a kit does what the table says.

import type { Program, Row } from './row.ts';
import type { Run } from './simulated.ts';

/** The outcome on a runtime that is too old for a row. */
export const UNAVAILABLE = 'unavailable';

/** How long to look for an outcome that has not come yet. */
const SEEDS_MAX = 120;
const LIMIT = /is not simulated|real disk|earlier run/;
const LINE = /\.(c?js|mjs|py|go):\d+/;

/** What is wrong with a row under the kit, if anything. It tries at least `seeds` seeds, from 1 on. */
export function kitProblem(
  { refused, differs }: Pick<Program, 'refused' | 'differs'>,
  row: Row,
  seeds: number,
  run: (seed: number) => Run,
): string | undefined {
  const expected = differs?.[row.id] ?? row.outcomes;
  const missing = new Set(expected);
  for (let seed = 1; seed <= seeds || (missing.size > 0 && seed <= SEEDS_MAX); seed++) {
    const { results, error } = run(seed);
    const outcome = results.at(-1) ?? '';
    if (outcome === UNAVAILABLE) return undefined;
    if (refused.includes(row.id)) {
      if (error === undefined) return `is listed as refused, but gives "${outcome}"`;
      return LIMIT.test(error) && LINE.test(error)
        ? undefined
        : `names no limit or no line: ${error}`;
    }
    if (error !== undefined) return `seed ${seed} fails: ${error}`;
    if (!expected.includes(outcome)) return `seed ${seed} ${unexpected(outcome, expected)}`;
    missing.delete(outcome);
  }
  return missing.size === 0 ? undefined : `no seed gives ${either([...missing])}`;
}

export const unexpected = (outcome: string, expected: readonly string[]): string =>
  `gives "${outcome}" instead of ${either(expected)}`;

const either = (outcomes: readonly string[]) => outcomes.map((one) => `"${one}"`).join(' or ');
