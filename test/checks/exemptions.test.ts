// An exemption is as narrow as its reason: its legal case passes, and the nearest bug still fails.

import { describe, expect, it } from 'vitest';
import { EXEMPTIONS } from '../../sim/index.ts';
import { reaches, sampleOf, sweep } from '../setup/sweep.ts';
import { outcomeOf } from './case.ts';
import { EXEMPTION_CASES } from './exemptions/index.ts';
import { type ExemptionCases, runTrial } from './exemptions/trial.ts';

/** These trials are slow: the final check runs to its deadline in many copies, or nodes exchange thousands of messages. */
const DEAR =
  /\/(slow-messages|slow-disk|short-terms|still-busy)$|-read\/leader-changed$|^endless-exchange\//;
const CHEAP = Object.keys(EXEMPTION_CASES).filter((id) => !DEAR.test(id));
const SAMPLE = sampleOf(CHEAP, 12, 'slow');
const CASES = Object.entries<ExemptionCases>(EXEMPTION_CASES).filter(
  ([id]) => reaches('slow') || SAMPLE.includes(id),
);
const AS_PLAN = sweep([false, true], [false], 'slow');

it('every exemption has a legal test case and a buggy one', () => {
  expect(Object.keys(EXEMPTION_CASES).sort()).toEqual([...EXEMPTIONS.keys()].sort());
});

describe.each(CASES)('the exemption %s', (id, { legal, bug }) => {
  it('lets a correct Raft pass, and is listed in the result', async () => {
    for (const result of await runTrial(legal, AS_PLAN)) {
      expect(outcomeOf(result)).toBe(legal.endsRun ? 'skipped' : 'passed');
      expect(result.waived).toContain(id);
      if (bug.onlyWarns) expect(result.warnings ?? []).toEqual([]);
    }
  });

  it(`fails a Raft that ${bug.mistake}`, async () => {
    for (const result of await runTrial(bug, AS_PLAN)) {
      const reported = bug.onlyWarns ? result.warnings?.at(0)?.rule : outcomeOf(result);
      expect(reported).toBe(bug.failsBy ?? id.split('/')[0]);
    }
  });
});
