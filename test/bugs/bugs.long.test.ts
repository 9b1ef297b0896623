// The scenario of a planted bug needs each of its statements.

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Finding } from '../../sim/index.ts';
import { expect, it } from 'vitest';
import {
  loadBug,
  loadCleanEngine,
  plantBug,
  type PlantedEngine,
} from '../../tools/detection/planting/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { BUGS, bugIds, withoutExpectation, runText, scenarioOf, without } from './planted.ts';

const clean = await loadCleanEngine();

/** The rules that break one after the other, if the run goes on past each. The last may be harm. */
function rulesOf(planted: PlantedEngine, text: string): string[] {
  const known: Finding[] = [];
  for (;;) {
    const finding = runText(planted, withoutExpectation(text), { lenient: true, known }).failure
      ?.finding;
    if (finding === undefined || known.some((one) => isDeepStrictEqual(one, finding)))
      return known.map(({ property, rule }) => `${property}/${rule}`);
    known.push(finding);
  }
}

it.each(sampleOf(bugIds, Math.ceil(bugIds.length / 10)))(
  'the scenario of the planted bug %s has no removable statement',
  async (id) => {
    const text = scenarioOf(id);
    const planted = await plantBug(loadBug(join(BUGS, id)));
    for (const offset of text.split('\n').keys()) {
      const shorter = without(planted, text, offset);
      if (shorter === undefined) continue;
      const isFound = runText(planted, shorter, { lenient: true }).verdict === 'passed';
      // If the clean core fails as well, the scenario shows nothing about the bug.
      const shows = isFound && runText(clean, withoutExpectation(shorter)).verdict === 'passed';
      // A line may serve only the harm that follows from a broken rule.
      const isAll = shows && isDeepStrictEqual(rulesOf(planted, shorter), rulesOf(planted, text));
      expect(isAll, shorter).toBe(false);
    }
  },
);
