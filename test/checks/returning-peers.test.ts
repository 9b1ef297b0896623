// The exemption `earlier-request`, for a node that a leader has removed and added again.

import { expect, it } from 'vitest';
import { outcomeOf } from './case.ts';
import { before } from './exemptions/members/parts.ts';
import { runTrial } from './exemptions/trial.ts';

const design = 'tells-removed';

/** A response of n1 from before its removal arrives soon after these lines. */
const RETURNS =
  'cluster of 2 with electionTimeout 10..19; elect 0; tick 5; delay next from 1 to 0 by 27; ' +
  'tick 2; remove 1; tick 5; add 1; tick 15';

const IGNORES_PEER_FOR_GOOD = before(
  'replication.ts',
  'if (peer === undefined || serial',
  'if (peer && (peer.isDead ||= serial <= peer.since)) return;',
);

it('lets a leader ignore the answer to a request from before the addition', async () => {
  const lines = `${RETURNS}; drop all append-request from 0; tick 15`;
  for (const result of await runTrial({ design, lines })) {
    expect(outcomeOf(result)).toBe('passed');
    expect(result.waived).toContain('steps-down-with-quorum/earlier-request');
  }
});

it('fails a leader that also ignores the answers to later requests', async () => {
  const lines = `${RETURNS}; tick 20`;
  for (const result of await runTrial({ design, lines, edits: [IGNORES_PEER_FOR_GOOD] }))
    expect(outcomeOf(result)).toBe('steps-down-with-quorum');
});
