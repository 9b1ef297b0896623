// Mistakes in reads. No write has the key that is read, so the value cannot give them away.

import { before, led, WRITE } from '../exemptions/logs/common.ts';
import { TRY } from '../exemptions/members/parts.ts';
import type { NearBugs } from './near-bug.ts';

const BEFORE_FIRST_COMMIT = ['leader.ts', 'if (node.commit < firstIndex)'] as const;

export const READS: NearBugs = {
  'read-without-quorum/former-configuration': {
    mistake: 'confirms by the outgoing voters alone until the end of a joint change is committed',
    legal: {
      design: 'tells-removed',
      lines: `${led(3)}; ${TRY} reconfigure to {0 3 4}; when 0.commitIndex is 2: hold append-response from {3 4}; hold append-response from {1 2}; tick 12; deliver all append-response; tick 3; client 1 reads x from 0; tick 3; deliver all append-response from {1 2}; tick 3`,
    },
    at: ['leader.ts', 'if (!hasMajority(node.members, confirms))'],
    when: '!hasMajority(node.members, confirms) && hasMajority({ voters: node.log.configurationAt(node.commit).members.outgoing ?? [] }, confirms)',
    does: 'reads.delete(request); (node.outbox.open.reads ??= []).push({ request, index: node.commit }); continue;',
  },
  'read-before-commit-in-term/sole-voter': {
    mistake: 'trusts its commit index as the sole voter, although its predecessor committed more',
    legal: {
      design: 'paper',
      lines: `${led(2)}; hold append-response; ${WRITE}; ${TRY} remove 0; tick 3; hold append-request; deliver all append-response; check 0.commitIndex is 3; tick 2; disk 1 slow 6; campaign 1; tick 7; client 2 reads x from 1; tick 12`,
    },
    at: BEFORE_FIRST_COMMIT,
    when: 'node.commit < firstIndex && reads.size > 0 && peers.size === 0',
    does: 'firstIndex = 0;',
  },
  'read-before-commit-in-term/earlier-read': {
    mistake: 'does not wait for its no-op with the reads that it queued as a candidate',
    failsBy: 'read-outlives-leader',
    // n2 answers heartbeats, but cannot store the no-op.
    legal: {
      design: 'paper',
      edits: [
        before(
          'requests.ts',
          "if (role.kind !== 'leader')",
          "if (role.kind === 'candidate' && request.call === 'read') return void (node.queued ??= []).push(request.request);",
        ),
        [
          'election.ts',
          'reads: new Map()',
          'reads: new Map(node.queued?.splice(0).map((request) => [request, node.serial])), electedAt: node.serial',
        ],
      ],
      lines: `${led(3)}; hold append-response to 0; ${WRITE}; hold append-request from 0; deliver all append-response; tick 2; crash 0; hold vote-response; campaign 1; settle; client 2 reads x from 1; tick 2; disk 2 slow 9; deliver all vote-response; tick 15`,
    },
    at: BEFORE_FIRST_COMMIT,
    when: 'node.commit < firstIndex && [...reads.values()].includes(node.role.electedAt) && [...peers.values()].some(({ answered }) => answered > 0)',
    does: 'firstIndex = 0;',
  },
};
