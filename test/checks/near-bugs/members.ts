// Mistakes in membership changes and transfers.

import { before, SHOWS_COMMITS_LATE, THREE, TRY } from '../exemptions/members/parts.ts';
import type { NearBugs } from './near-bug.ts';

const WITH_LEARNER = 'cluster of 3 with 1 learners; no convergence; elect 0; tick 12';

export const MEMBERS: NearBugs = {
  'earlier-change-open/repeated-configuration': {
    mistake: 'repeats its committed configuration, which undoes the open removal of a learner',
    legal: {
      design: 'paper',
      edits: [
        [
          'election.ts',
          "{ kind: 'no-op' }",
          "{ kind: 'configuration', members: node.members, data: '[]' }",
        ],
      ],
      lines: `${WITH_LEARNER}; drop all append-response; ${TRY} remove 3; tick 3; elect 1; tick 3`,
    },
    at: ['election.ts', 'if (!hasBegun &&'],
    when: 'node.configuration.index > node.commit',
    does: "return node.appendNew({ kind: 'configuration', members: node.log.configurationAt(node.commit).members, data: '[]' });",
  },
  'no-commit-in-term/hidden-commit': {
    mistake: 'begins a change once its no-op is on a majority of the voters that the change leaves',
    legal: {
      design: 'blocking+never-joint',
      edits: [SHOWS_COMMITS_LATE],
      lines: `cluster of 4 with checkQuorum off; no convergence; hold append-response from {2 3}; elect 0; tick 4; allow error no-commit-in-term, timed-out: remove 3 through 0; tick 6`,
    },
    at: ['requests.ts', 'if (!isSettled(node, leader) ||'],
    when: 'node.commit < leader.firstIndex && 2 * target.voters.filter((id) => id === node.id || leader.peers.get(id).match >= leader.firstIndex).length > target.voters.length',
    does: 'return void appendMembers(node, target);',
  },
  'leads-without-quorum/not-promised': {
    mistake: 'also restarts its quorum check for a transfer that it rejects',
    legal: {
      design: 'paper',
      edits: [before('requests.ts', 'leader.transfer = {', 'leader.membersAt = node.now;')],
      lines: `${WITH_LEARNER}; set client.timeout to 5; pause 1 2; repeat 10 times; allow error not-a-voter, not-leader, timed-out: transfer leadership to 3 through 0; tick 7; end`,
    },
    at: ['requests.ts', 'if (to === node.id ||'],
    when: '!isVoter(node.members, to)',
    does: 'leader.membersAt = node.now;',
  },
  'orders-non-voter/former-voter': {
    mistake: 'sends the TimeoutNow of a transfer that it gave up long before it demoted the target',
    legal: {
      design: 'paper',
      edits: [
        before('requests.ts', 'leader.transfer = {', 'leader.peers.get(to).isTarget = true;'),
      ],
      lines: `${THREE}; elect 0; tick 12; isolate 2; client 1 sends a to 0; tick 5; set client.timeout to 15; ${TRY} transfer leadership to 2; tick 60; demote 2; tick 20; heal; tick 9`,
    },
    at: ['replication.ts', 'if (peer.removedAt !== null &&'],
    when: 'peer.isTarget && node.role.transfer === null && peer.match === node.log.last.index',
    does: "peer.isTarget = false; node.sendEarly(from, { kind: 'timeout-now', serial: 0 });",
  },
};
