// Every rule fires when a node misbehaves, and the same lines pass when none does.

import { expect, it } from 'vitest';
import { NO_CONFIGURATION } from '../../core/index.ts';
import { RULES } from '../../sim/index.ts';
import { openingOf } from '../../sim/view/index.ts';
import { takesSnapshotsWith } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';
import { CASES } from './cases/index.ts';

it('every rule has a case, and every case a rule', () => {
  expect(RULES.map(({ code }) => code).sort()).toEqual(Object.keys(CASES).sort());
});

it.each(Object.entries(CASES))('%s', (code, one) => {
  const sound = runCase({ ...one, bug: {}, hostBug: () => undefined, off: [], isStrict: true });
  expect([outcomeOf(runCase(one)), outcomeOf(sound)]).toEqual([code, 'passed']);
});

it('a livelock of a library is its failure, and no error of Whitewater', () => {
  const result = runCase(CASES['endless-exchange'], 'adapter');
  expect([result.verdict, outcomeOf(result)]).toEqual(['violated', 'endless-exchange']);
  const { title, facts } = openingOf(result.failure!, { columns: Infinity });
  expect(title).toBe('Livelock');
  expect(facts.join()).not.toContain('assertion');
});

it('a snapshot with no voters is a wrong one', () => {
  const bug = takesSnapshotsWith({ configuration: NO_CONFIGURATION });
  expect(runCase({ ...CASES['snapshot-has-other-members'], bug }).failure?.finding).toMatchObject({
    rule: 'snapshot-has-other-members',
    facts: ['no-voters'],
  });
});
