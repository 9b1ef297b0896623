// How `whitewater lab` spends its work for shrinking.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ShrinkBudget } from '../../apps/cli/lab/budget.ts';
import type { FindingExamples } from '../../apps/cli/lab/found.ts';
import { isShrunkEnough } from '../../apps/cli/lab/search.ts';
import { type ShrinkStopReason, withScenarioFooter } from '../../apps/bugs/failures/remarks.ts';
import { countStatements } from '../../apps/bugs/failures/statements.ts';
import { loadBug, plantInCore } from '../../tools/detection/planting/index.ts';
import { BUGS } from '../bugs/planted.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { exampleOf, NO_SEARCH, reported } from './examples.ts';

const raft = coreAdapter(await plantInCore(loadBug(join(BUGS, 'truncate-on-stale-append'))));

/** A late request removes entries, after many lines that do not matter. */
function foundAfter(lines: number): FindingExamples {
  const filler = Array.from({ length: lines }, (_, at) => (at % 2 ? 'tick 3' : `client v${at}`));
  const late = ['delay next append-request to 1 by 15', 'tick 3', 'client foo', 'tick 20'];
  const text = ['plan', 'cluster of 3', 'elect 0', ...filler, ...late, ''].join('\n');
  return { runs: 1, examples: [exampleOf(text, raft)] };
}

const SEARCH = { runs: 520, failed: 20, ticks: 150_000 };
const [short, long] = [foundAfter(2), foundAfter(300)];
const copies = (count: number): FindingExamples[] =>
  Array.from({ length: count }, () => ({ ...short }));

/** What each finding spends if it takes all of its part, and the first also what it can get from the others. */
function spentBy(found: readonly FindingExamples[], isGreedy = false, searched = SEARCH): number[] {
  const budget = new ShrinkBudget(searched, found);
  return found.map((one, at) => {
    const part = budget.begin(one);
    const work = isGreedy && at === 0 ? budget.availableWork : part;
    budget.spend(work);
    return work;
  });
}

const sum = (numbers: readonly number[]): number => numbers.reduce((one, other) => one + other);

test.each([SEARCH, NO_SEARCH])('after %j, many findings take no more work than one', (searched) => {
  const [alone] = spentBy(copies(1), false, searched);
  for (const count of [4, 12, 60])
    for (const isGreedy of [false, true])
      expect(sum(spentBy(copies(count), isGreedy, searched))).toBeLessThanOrEqual(alone);
});

test('a long run gets more work, and takes some from the findings below it, but not all', () => {
  const found = [long, ...copies(7)];
  const [usual, greedy] = [spentBy(found), spentBy(found, true)];
  expect(usual[0]).toBeGreaterThan(usual[1]);
  expect(greedy[0]).toBeGreaterThan(sum(usual) * 0.75);
  expect(Math.min(...greedy)).toBeGreaterThan(usual[1] / 5);
});

test('what a finding does not use goes to the later ones', () => {
  const found = [short, long];
  const [frugal, thorough] = [0, 1].map((share) => {
    const budget = new ShrinkBudget(NO_SEARCH, found);
    budget.spend(share * budget.begin(short));
    return budget.begin(long);
  });
  expect(frugal).toBeGreaterThan(thorough);
});

slow.test('a run of 300 lines becomes short, although many findings share the work', async () => {
  const budget = new ShrinkBudget(NO_SEARCH, [long, ...copies(23)]);
  const { scenario } = await reported(long, raft, budget);
  expect(countStatements(scenario!.text)).toBeLessThanOrEqual(15);
});

test.each<[ShrinkStopReason | undefined, number, boolean]>([
  [undefined, 303, true],
  ['cut', 20, true],
  ['cut', 303, false],
  ['interrupted', 5, false],
])('a saved scenario that is %s with %i lines stays as it is: %s', (unfinished, lines, stays) => {
  expect(isShrunkEnough(withScenarioFooter('tick\n'.repeat(lines), { unfinished }))).toBe(stays);
});
