// A library that blocks or has RPCs may need three writes for a vote. If they outlast every election timeout, no node can win.

import { describe, expect, it } from 'vitest';
import type { Edit } from '../designs/planted.ts';
import { outcomeOf } from './case.ts';
import { before } from './exemptions/elections/edits.ts';
import { runTrial } from './exemptions/trial.ts';

/** Only n0 campaigns. It drops the votes that a slow disk delays, as if its timer had ended. */
const LATE_VOTES: readonly Edit[] = [
  before('election.ts', 'const isSeparate =', 'if (node.id !== 0) return;'),
  before('election.ts', 'if (vote.refused ||', 'if (node.now - node.timerStartedAt > 4) return;'),
];
const STAYS_DEAF = before('election.ts', 'if (vote.refused ||', 'if (node.term > 3) return;');

describe.each(['separate-vote', 'rpc'])(
  'with slow disks and the design %s, the final check',
  (design) => {
    const run = (timeout: string, ...edits: Edit[]) =>
      runTrial({
        design,
        edits: [...LATE_VOTES, ...edits],
        lines: `cluster of 2 with preVote off, electionTimeout ${timeout}; set disk.latency to 2..2; tick 60`,
      });

    it('exempts a stall if a vote takes as long as the longest election timeout', async () => {
      for (const result of await run('8..8')) {
        expect(result.failure).toBeUndefined();
        expect(result.waived).toContain('no-leader/slow-messages');
      }
    });

    it('fails a candidate that gives up although its timeout is long enough', async () => {
      expect((await run('9..9')).map(outcomeOf)).toEqual(['no-leader', 'no-leader']);
    });

    it('fails a candidate that does not win with a fast disk either', async () => {
      expect((await run('8..8', STAYS_DEAF)).map(outcomeOf)).toEqual(['no-leader', 'no-leader']);
    });
  },
);
