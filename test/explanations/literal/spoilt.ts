// Tests that fail as a user's do: scenarios that ship, each with one more fault or without one line.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import type { User } from './user.ts';

const SCENARIOS = join(import.meta.dirname, '../../../scenarios');
const FAULTS = [
  ...['crash 0', 'crash leader', 'crash 1 2', 'isolate 0', 'isolate 1', 'pause 0', 'cut 0 -> 2'],
  ...['disk 1 full', 'drop all append-response', 'step down', 'remove 1', 'client 1 writes x = 9'],
  ...['tick 40', 'check 0.term > 1', 'check one leader'],
];
/** The search repeats a test for each line, so longer ones only take longer. */
const LINES_MAX = 20;
const TICKS_MAX = 250;

/** `count` scenarios that fail with some options. `start` selects others. */
export async function failingScenarios(
  user: User,
  count: number,
  { options = [], start = 0 }: { readonly options?: readonly string[]; readonly start?: number },
): Promise<string[]> {
  const tests = shippedTests();
  const failing: string[] = [];
  for (let number = start; failing.length < count;) {
    const texts = Array.from({ length: 2 * (count - failing.length) }, () =>
      spoilt(tests, number++),
    );
    const results = await user.results(texts, options);
    failing.push(
      ...texts.filter((_, at) => results[at]?.failure && results[at].ticks <= TICKS_MAX),
    );
  }
  return failing.slice(0, count);
}

function shippedTests(): string[][] {
  return globSync('**/*.raft', { cwd: SCENARIOS, absolute: true })
    .sort()
    .map((file) => readFileSync(file, 'utf8'))
    .filter((text) => !/^(for|define|explore|run random|expect violation)\b/m.test(text))
    .flatMap((text) => text.split(/^(?=test )/m))
    .map((text) => text.split(/\r?\n/).filter((line) => !/^(#|source |$)/.test(line)))
    .filter(({ length }) => length <= LINES_MAX)
    .filter((lines) => lines.filter((line) => line.startsWith('cluster of')).length === 1);
}

function spoilt(tests: readonly string[][], number: number): string {
  const lines = tests[(number * 131) % tests.length];
  const first = lines.findIndex((line) => line.startsWith('cluster of')) + 1;
  const at = first + ((number * 17) % (lines.length - first + 1));
  const fault = FAULTS.at(number % (FAULTS.length + 4));
  return (fault === undefined ? lines.toSpliced(at, 1) : lines.toSpliced(at, 0, fault)).join('\n');
}
