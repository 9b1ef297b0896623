// Further bugs next to exemptions, written from their declarations and not from the code of the rules.

import { describe, expect, it } from 'vitest';
import { outcomeOf } from './case.ts';
import { runTrial } from './exemptions/trial.ts';
import { NEAR_BUGS } from './near-bugs/index.ts';
import { withMistake } from './near-bugs/near-bug.ts';

describe.each(Object.entries(NEAR_BUGS))('%s', (id, bug) => {
  it('lets the twin without the mistake pass', async () => {
    for (const result of await runTrial(bug.twin)) expect(outcomeOf(result)).toBe('passed');
  });

  it(`fails a Raft that ${bug.mistake}`, async () => {
    for (const result of await runTrial(withMistake(bug)))
      expect(result.failure?.finding?.rule).toBe(bug.failsBy ?? id.split('/')[0]);
  });
});
