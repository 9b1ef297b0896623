// More bugs that an exemption almost covers. They are derived from each exemption's description, not from its code.

import { describe, expect, it } from 'vitest';
import { outcomeOf } from './case.ts';
import { runTrial } from './exemptions/trial.ts';
import { NEAR_BUGS } from './near-bugs/index.ts';
import { withMistake } from './near-bugs/near-bug.ts';

describe.each(Object.entries(NEAR_BUGS))(
  'a scenario at the edge of the exemption %s',
  (id, bug) => {
    it('passes on the Raft without the planted bug', async () => {
      for (const result of await runTrial(bug.legal)) expect(outcomeOf(result)).toBe('passed');
    });

    it(`fails a Raft that ${bug.mistake}`, async () => {
      for (const result of await runTrial(withMistake(bug)))
        expect(result.failure?.finding?.rule).toBe(bug.failsBy ?? id.split('/')[0]);
    });
  },
);
