// Every planted bug is found by its scenario, which passes without the bug. `bugs.long.test.ts` checks
// that the scenario needs each of its lines.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  findSourceRoot,
  loadBug,
  plantBug,
  plantedSources,
} from '../../tools/detection/planting/index.ts';
import * as dsl from '../../dsl/index.ts';
import * as fuzz from '../../fuzz/index.ts';
import { findProperty } from '../../sim/index.ts';
import { falseSentences } from '../explanations/planted-runs.ts';
import { BUGS, bugIds, withoutExpectation, runText, scenarioOf } from './planted.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const clean = { ...dsl, ...fuzz };
const toPlant = sampleOf(bugIds, 3, 'long');

describe.each(bugIds)('the planted bug %s', (id) => {
  const bug = loadBug(join(BUGS, id));
  const text = scenarioOf(id);
  const scenario = `fixtures/bugs/${id}/scenario.raft`;
  const again = `to replay it: npm run test:long -- test/bugs/bugs.test.ts -t '${id} is'`;

  it('has a valid description, and edits that fit the sources', () => {
    expect(plantedSources(bug, findSourceRoot()).size).toBeGreaterThan(1);
    expect(bug.id).toBe(id);
    expect(findProperty(bug.property)?.id).toBe(bug.property);
    expect(text).toMatch(/^# [A-Z].*\.\n/);
    expect(text).toContain(`expect violation of ${findProperty(bug.property)?.name ?? ''}`);
  });

  if (toPlant.includes(id))
    slow.it(
      'is found by its scenario, with an explanation that agrees with the trace',
      async () => {
        const planted = await plantBug(bug);
        const result = runText(planted, text, { lenient: true });
        const lost = `lost ${id}: with the bug, ${scenario} must violate ${bug.property}\n${again}\n`;
        expect([result.verdict, result.failure?.message], lost).toEqual(['passed', undefined]);
        expect(falseSentences(planted, withoutExpectation(text))).toEqual([]);
      },
    );

  if (toPlant.includes(id))
    it('is needed for the failure: its scenario passes on the unmodified Raft', () => {
      const result = runText(clean, withoutExpectation(text));
      const lost = `lost ${id}: without the bug, ${scenario} must violate nothing\n${again}\n`;
      expect([result.verdict, result.failure?.message], lost).toEqual(['passed', undefined]);
    });
});
