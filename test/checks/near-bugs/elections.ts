// Mistakes in votes and campaigns.

import { before, led, WRITE } from '../exemptions/logs/common.ts';
import { LED, TRY } from '../exemptions/members/parts.ts';
import { EACH_MESSAGE, type NearBugs } from './near-bug.ts';

export const ELECTIONS: NearBugs = {
  'vote-cleared/removed': {
    mistake: 'replays its demotion, and clears a vote that it has cast since its promotion',
    // The promotion is not committed, but n1 wins by the vote of n2.
    legal: {
      design: 'paper',
      lines: `${led(3)}; demote 2; tick 9; hold append-response; ${TRY} promote 2; tick 4; crash 0; campaign 1; settle; check 1.state is leader; crash 2; restart 2; tick 6`,
    },
    at: ['apply.ts', 'const mayClear ='],
    when: 'node.term > log.termAt(upTo) && node.hard.vote !== NOBODY && log.after(applied, upTo).some(({ members }) => members?.learners?.includes(id))',
    does: 'node.save({ vote: NOBODY });',
  },
  'campaign-without-pre-votes/hurried': {
    mistake: 'obeys a TimeoutNow that its leader sent in an earlier term',
    legal: {
      design: 'paper',
      lines: `${LED}; hold timeout-now; ${TRY} transfer leadership to 1; tick 3; crash 0; restart 0; elect 0; tick 30; deliver all timeout-now; tick 6`,
    },
    at: EACH_MESSAGE,
    when: "message.kind === 'timeout-now' && message.term < node.term && message.from === node.leader",
    does: 'return campaign(node, true);',
  },
  'follower-heeds-candidate/own-leader': {
    mistake: 'gives up its leader for a late RequestVote of the election that this leader won',
    legal: {
      design: 'paper',
      edits: [
        before('election.ts', 'if (options.checkQuorum)', 'if (from === leader) return false;'),
      ],
      lines:
        'cluster of 3 with preVote off; no convergence; hold vote-request from 0 to 1; campaign 0; tick 14; deliver all vote-request from 0 to 1; campaign 2; deliver all vote-request from 2 to 1; tick',
    },
    at: EACH_MESSAGE,
    when: "message.kind === 'vote-request' && message.from === node.leader && message.term <= node.term",
    does: 'node.leader = -1;',
  },
  'pre-vote-for-shorter-log/during-write': {
    mistake: 'updates the end of its durable log only when no write is pending',
    legal: {
      design: 'paper',
      edits: [
        before(
          'inputs.ts',
          'countVotes(node);',
          'if (!node.outbox.isWriting) node.synced = node.log.last;',
        ),
        [
          'election.ts',
          'const own = node.log.last;',
          "const { index } = node.outbox.durable; let own = request.kind === 'vote-request' ? node.log.last : { index, term: node.log.termAt(index) };",
        ],
      ],
      lines: `${LED}; cut 0 -> 2; disk 1 full; ${WRITE}; client 2 sends b to 0; tick 3; crash 0; disk 1 completes 1 write; tick 30; disk 1 works; tick 2`,
    },
    at: ['election.ts', 'const isUpToDate ='],
    when: 'isPre && node.synced.index < own.index',
    does: 'own = node.synced;',
  },
};
