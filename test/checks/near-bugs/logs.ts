// Mistakes in commits and truncations.

import { before, led, MINORITY, onTick, WRITE } from '../exemptions/logs/common.ts';
import { HOLDS_STATUS } from '../exemptions/logs/statuses.ts';
import { TRY } from '../exemptions/members/parts.ts';
import type { NearBugs } from './near-bug.ts';

/** Here a leader decides whether to commit `index`. */
const COUNTING = ['leader.ts', 'if (index <= node.commit ||'] as const;
const HAS_IT = '(other) => matchOf(other) >= index';
const NEXT_ENTRY = 'deliver next append-request from 0 to 1 with entries';
const lostWrite = (client: number): string =>
  `allow error superseded, not-leader, timed-out: client ${client} sends a to 0 without redirects`;

export const LOGS: NearBugs = {
  'no-quorum/half-quorum': {
    mistake: 'commits a fourth voter by half, while the other half is a majority of the old three',
    failsBy: 'quorums-do-not-meet',
    legal: {
      design: 'half-commits+never-joint',
      lines: `${led(3)}; cut 0 -> {1 2}; ${TRY} add 3; tick 12`,
    },
    at: COUNTING,
    when: `index > node.commit && log.termAt(index) === node.term && 2 * node.members.voters.filter(${HAS_IT}).length === node.members.voters.length`,
    does: 'node.commit = index;',
  },
  'not-acknowledged/earlier-term': {
    mistake: 'counts a matchIndex that is left over from its previous leadership',
    // A commit shows in the next tick. n1 acknowledges 3@1, and only n2 acknowledges 3@3.
    legal: {
      design: 'paper',
      edits: [
        ['leader.ts', 'node.commit = index;', 'node.counted = Math.max(node.counted ?? 0, index);'],
        onTick('node.commit = Math.max(node.commit, node.counted ?? 0);'),
        before('node.ts', 'this.role = role;', 'this.oldPeers = this.role.peers ?? this.oldPeers;'),
      ],
      lines: `${MINORITY}; ${lostWrite(1)}; ${lostWrite(2)}; settle; campaign 2; settle; heal; tick 2 2 times; settle; hold append-response from {1 3 4}; campaign 0; settle; hold append-request; campaign 3; settle; tick`,
    },
    at: COUNTING,
    when: 'node.oldPeers && index > node.counted && log.termAt(index) === node.term && hasMajority(node.members, (other) => Math.max(matchOf(other), node.oldPeers.get(other)?.match ?? 0) >= index)',
    does: 'node.counted = index;',
  },
  'earlier-term-counted/on-all-voters': {
    mistake: 'forgets the outgoing voters when it asks whether all voters have an entry',
    legal: {
      design: 'no-no-op',
      edits: [
        before(
          ...COUNTING,
          `if (index > node.commit && [...node.members.voters, ...(node.members.outgoing ?? [])].every(${HAS_IT})) node.commit = index;`,
        ),
      ],
      lines: `${led(5)}; ${WRITE}; tick 5; partition 0 1 2 | 3 4; hold append-response to 0; ${TRY} reconfigure to {0 1 2}; tick 4; campaign 1; settle; tick 3`,
    },
    at: COUNTING,
    when: `index > node.commit && node.members.voters.every(${HAS_IT})`,
    does: 'node.commit = index;',
  },
  'acknowledged-entry-removed/during-write': {
    mistake: 'truncates for an overtaken heartbeat, while a newer leader’s request waits behind it',
    legal: {
      design: 'blocking',
      edits: HOLDS_STATUS,
      lines:
        `${MINORITY}; hold all to 1; tick 3; ${WRITE}; ${NEXT_ENTRY}; client 2 sends b to 0; tick 3; partition 0 1 | 2 3 4; heal 1; campaign 2; settle; ` +
        `disk 1 slow 2; ${NEXT_ENTRY}; deliver next append-request from 0 to 1; deliver next append-request from 2 to 1; tick 12`,
    },
    at: ['follower.ts', 'if (fresh.length > 0)'],
    when: 'fresh.length === 0 && index < log.last.index',
    does: 'log.truncateFrom(index + 1); node.store({ truncate: index + 1 });',
  },
};
