// Libraries that stop a node which the cluster still needs.

import { LED, FAILS_ON_ACT, TRY } from '../exemptions/members/parts.ts';
import type { NearBugs } from './near-bug.ts';

const STOPS = "node.outbox.open.stopped = 'no longer a member';";

export const STOPPED: NearBugs = {
  'crash/removed': {
    mistake: 'stops at a removal that a new leader has overwritten, once that index is committed',
    legal: {
      design: 'tells-removed',
      edits: [
        FAILS_ON_ACT,
        [
          'follower.ts',
          'node.append(entries);',
          'node.append(entries); if (!node.members.voters.includes(node.id)) node.removedAt = node.configuration.index;',
        ],
      ],
      lines: `cluster of 5; no convergence; elect 0; tick 12; partition 0 4 | 1 2 3; set client.timeout to 5; ${TRY} remove 4 through 0; tick 6; crash 0; heal; elect 1; tick 12`,
    },
    at: ['apply.ts', 'const mayClear ='],
    when: 'upTo >= node.removedAt',
    does: STOPS,
  },
  'crash/lost-addition': {
    mistake:
      'takes its open addition for lost when the leader changes, although the new one has it',
    legal: {
      design: 'paper',
      edits: [FAILS_ON_ACT],
      lines: `${LED}; hold append-response from {1 2} to 0; ${TRY} add 3 as learner through 0; tick 7; crash 0; elect 1; tick 12`,
    },
    at: ['follower.ts', 'node.leader = node.lastLeader'],
    when: 'node.joins && node.configuration.index > node.commit && node.lastLeader !== leader',
    does: STOPS,
  },
};
