// Clusters that cannot recover.

import * as core from '../../../../core/index.ts';
import { createRandomPort } from '../../../../fuzz/index.ts';
import type { Edit } from '../../../designs/planted.ts';
import { ignores, instead, LED as CORE_LED, WAKES_ONLY_FOR_WRITES } from '../../bugs.ts';
import type { Bug } from '../../case.ts';
import type { SomeCases } from '../trial.ts';
import { before, campaignsUnless, commitsUnless, LED, paper } from './edits.ts';

const NEEDS_ALL_VOTES: Edit = [
  'election.ts',
  'hasMajority(members, (id) => role.votes.has(id))',
  'members.voters.every((id) => role.votes.has(id))',
];
const AWAITS_ALL = commitsUnless(
  '[...leader.peers.values()].some(({ match }) => match < log.last.index)',
);
/** The final check reports a leader that does not commit. */
const options = { disabled: ['commit-progress'] } as const;

/** Only n0 knows that its removal is committed, and it is lost. */
const UNKNOWN_REMOVAL = `cluster of 2; elect 0; tick 10; remove 0; tick until 1.lastIndex is 2; cut 0 -> 1; tick 3; wipe 0`;
export const OPEN_ADDITION =
  'cluster of 1 with checkQuorum off; elect 0; tick 5; isolate 0; add 1; tick 5';

/** n0 does not learn that its removal is committed, and campaigns while n2 catches up slowly. */
const DISTURBED =
  'cluster of 3 with preVote off, checkQuorum off, joint off, batch 1, window 1; set disk.latency to 2; isolate 2; remove 0; client foo; tick 280; set 0.electionTimeout to 7..9';

/** n2 lacks an entry that is damaged at the leader. */
export const DAMAGED = `${CORE_LED}; crash 2; client 1 sends a to 0; tick 5; corrupt 0 entry 2`;

/** So do half of the nodes, and the leader has forgotten its commit index. */
const DAMAGED_FOR_QUORUM =
  'cluster of 4; elect 0; tick 9; crash 2 3; client 1 sends a to 0; tick 3; crash 0 1; restart 0 1 2 3; drop all append-request; elect 0; corrupt 0 entry 2';

/** n2 needs a snapshot that takes longer than a term. */
const SHORT_TERMS =
  'cluster of 3 with snapshotChunk 1, maxLeaderTicks 25; set snapshot.every to 1; campaign 0; settle; isolate 2; client foo; tick 6';

/** Each leader hands over at once. */
export const HASTY = 'cluster of 3 with maxLeaderTicks 1; set network.latency to 2; elect 0';

/** n2, which has rejected a damaged entry, takes none from later leaders. */
const DISTRUSTS: Bug = instead('append-request', (node, request, out) =>
  core.step(node, node.id === 2 && request.term > 1 ? { ...request, entries: [] } : request, out),
);

const REJECTS_WRITES: Bug = {
  propose: () => ({ ok: false, reason: 'not-leader', leader: core.NOBODY }),
};

/** The wiped n0 hears n1 once, which then steps down. The former sole voter n0 gets no ticks. */
export const WIPED_VOTER_NEEDED =
  'cluster of 1; elect 0; add 1; tick 12; remove 0; tick until 1 is leader; tick 5; wipe 0; ' +
  'allow error timed-out, not-leader, superseded: add 0; tick until 0.leader is 1; isolate 0; tick until 1 is not leader';

export const STALLS = {
  'no-leader/withheld-ticks': {
    legal: paper(WIPED_VOTER_NEEDED),
    bug: {
      ...paper(WIPED_VOTER_NEEDED, [
        'election.ts',
        '!isStale && isFree',
        '(node.term === 0 || isVoter(node.members, from)) && !isStale && isFree',
      ]),
      mistake: 'votes only for the voters of its own configuration',
    },
  },
  'no-leader/no-majority': {
    legal: paper(`${LED}; wipe 0 1`),
    bug: {
      ...paper(`${LED}; wipe 0`, NEEDS_ALL_VOTES),
      mistake: 'cannot elect with a bare majority',
    },
  },
  'no-write/no-majority': {
    legal: paper(`${LED}; wipe 1 2`),
    bug: {
      ...paper(`${LED}; wipe 2`, AWAITS_ALL),
      options,
      mistake: 'cannot commit with a bare majority',
    },
  },
  'no-leader/no-known-majority': {
    legal: { design: 'members-on-apply+steps-down-later', lines: UNKNOWN_REMOVAL },
    bug: {
      design: 'members-on-apply+steps-down-later',
      lines: 'cluster of 2; elect 0; tick 10; remove 0; tick until 1.commitIndex is 2; wipe 0',
      edits: [campaignsUnless('node.configuration.index > 0')],
      mistake: 'does not campaign on the one node that knows of the commit',
    },
  },
  'no-leader/open-change': {
    legal: paper(`${OPEN_ADDITION}; wipe 1; crash 0`),
    bug: {
      ...paper(
        `${OPEN_ADDITION}; crash 0`,
        campaignsUnless('node.configuration.index > node.commit'),
      ),
      mistake: 'does not campaign during a change that it could finish',
    },
  },
  'no-write/open-change': {
    legal: paper(`${OPEN_ADDITION}; wipe 1`),
    bug: {
      ...paper(`${LED}; hold append-request; add 3; tick 3; wipe 3`, AWAITS_ALL),
      options,
      mistake: 'waits for a lost new voter that its quorum does not need',
    },
  },
  'no-leader/removed-disturber': {
    legal: { given: DISTURBED, lines: 'client 1 writes x = 0' },
    bug: {
      given: DISTURBED,
      lines: 'crash 1',
      bug: ignores('vote-response'),
      mistake: 'wins no election without the removed node either',
    },
  },
  'no-leader/slow-messages': {
    legal: paper('cluster of 3; set network.latency to 30'),
    bug: {
      ...paper(
        'cluster of 3; set network.latency to 30',
        before(
          'election.ts',
          'if (vote.refused ||',
          'if ((node.isDeaf ||= vote.serial !== node.serial)) return;',
        ),
      ),
      mistake: 'counts no vote after one that came late',
    },
  },
  'no-write/slow-messages': {
    legal: { given: 'cluster of 3; set network.latency to 30', reports: [] },
    bug: {
      ...paper(
        `${LED}; set network.latency to 5`,
        before(
          'requests.ts',
          'node.appendNew({ data: request.data });',
          "if ((node.isBusy ||= role.peers.get(1).answered < node.serial - 2)) return 'busy';",
        ),
      ),
      mistake: 'rejects writes for good once its followers were slow',
    },
  },
  'no-leader/equal-timeouts': {
    legal: { given: 'cluster of 3 with electionTimeout 10..10' },
    bug: {
      given: 'cluster of 3 with electionTimeout 10..10',
      bug: ignores('vote-response'),
      mistake: 'would win no election without a tie either',
    },
  },
  'no-write/equal-timeouts': {
    legal: { given: 'cluster of 3 with electionTimeout 10..10', reports: [] },
    bug: {
      given: 'cluster of 3 with electionTimeout 10..10',
      bug: REJECTS_WRITES,
      mistake: 'would accept no write without a tie either',
    },
  },
  'no-write/lost-data': {
    legal: paper(`${LED}; wipe 1; check {0 1} recover alone`),
    bug: {
      ...paper(`${LED}; wipe 1; check {0 1} recover alone`, AWAITS_ALL),
      options,
      mistake: 'waits for the node that has lost its data',
    },
  },
  'no-write/no-intact-majority': {
    legal: {
      given: `${CORE_LED}; corrupt {1 2} vote`,
      lines: 'run random 1 ticks with partitions',
      options: { random: createRandomPort() },
    },
    bug: {
      given: `${CORE_LED}; corrupt {1 2} vote`,
      lines: 'run random 1 ticks with partitions',
      options: { random: createRandomPort() },
      bug: REJECTS_WRITES,
      mistake: 'accepts no write although the damaged nodes still run',
    },
  },
  'no-write/damaged-leader': {
    legal: { given: `${CORE_LED}; crash 1 2; client 1 sends a to 0; tick 2; corrupt 0 entry 2` },
    bug: {
      given: DAMAGED,
      bug: REJECTS_WRITES,
      mistake: 'accepts no write under an intact leader either',
    },
  },
  'member-behind/damaged-leader': {
    legal: { given: DAMAGED },
    bug: {
      given: DAMAGED,
      bug: DISTRUSTS,
      mistake: 'does not take the entry from an intact leader either',
    },
  },
  'idle-member-behind/damaged-leader': {
    legal: { given: DAMAGED_FOR_QUORUM },
    bug: {
      given:
        'cluster of 5; elect 0; tick 9; crash 2; client 1 sends a to 0; tick 9; crash 3; client 1 sends b to 0; tick 9; corrupt 0 entry 2',
      bug: instead('append-request', (node, request, out) =>
        core.step(
          node,
          node.id === 3 && request.leaderCommit === 3 ? { ...request, leaderCommit: 2 } : request,
          out,
        ),
      ),
      mistake: 'also leaves a member behind that does not need the damaged entry',
    },
  },
  'no-leader/short-terms': {
    // Its time is over between two leaders.
    legal: { given: SHORT_TERMS },
    bug: {
      given: HASTY,
      bug: ignores('vote-response'),
      mistake: 'would win no election for a long term either',
    },
  },
  'no-write/short-terms': {
    legal: { given: HASTY },
    bug: {
      given: HASTY,
      bug: REJECTS_WRITES,
      mistake: 'would accept no write in a long term either',
    },
  },
  'member-behind/short-terms': {
    legal: { given: `${SHORT_TERMS}; tick 3` },
    bug: {
      given: SHORT_TERMS,
      bug: ignores('snapshot-response'),
      mistake: 'would not finish the snapshot in a long term either',
    },
  },
  'idle-member-behind/short-terms': {
    legal: { given: SHORT_TERMS },
    bug: {
      given:
        'cluster of 3 with noOp off; elect 0; client 1 sends a to 0; tick 9; isolate 2; client 1 sends b to 0; tick 9; set 1.maxLeaderTicks to 2',
      bug: WAKES_ONLY_FOR_WRITES,
      mistake: 'leaves a member behind whatever the length of terms',
    },
  },
} satisfies SomeCases;
