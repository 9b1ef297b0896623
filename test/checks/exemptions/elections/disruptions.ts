// Exemptions of the rules that protect a live leader from candidates.

import type { Edit } from '../../../designs/planted.ts';
import { ELECT, LED } from '../../bugs.ts';
import type { SomeCases } from '../trial.ts';
import {
  before,
  beside,
  DROPS_WHILE_BLOCKED,
  eachCall,
  eachTick,
  FORCED_CAMPAIGNS,
  TIMER_NEEDS_ACCEPTANCE,
} from './edits.ts';

const WITHOUT_PRE_VOTE = `cluster of 3 with preVote off; ${ELECT}`;

const heedsIf = (condition: string): Edit =>
  before('election.ts', 'if (options.checkQuorum) return true;', `if (${condition}) return false;`);
const HEEDS_LEADER = heedsIf('from === leader');
const LEADER_RESTARTS = 'hold append-request; tick 3; crash 0; restart 0; release; settle; tick 2';

/** n2 wins a pre-vote with n1, which has just restarted. Its RequestVote reaches `voter` only later. */
const guardsOnlyPreVotes = (voter: number) =>
  beside(
    {
      design: 'blocking',
      edits: [heedsIf("kind === 'vote-request'")],
      lines: `${LED}; hold vote-request; cut 0 -> {1 2}; crash 1; restart 1; campaign 2; settle; heal; cut 2 -> ${1 - voter}; cut 0 -> 2; tick 4; release; tick 2`,
    },
    {
      mistake: 'heeds candidates although no pre-vote has held them back',
      lines: `${WITHOUT_PRE_VOTE}; cut 2 -> ${1 - voter}; campaign 2; settle`,
    },
  );

/** n1 gives up its first pre-vote after one tick. */
const GIVES_UP = eachTick(
  "if (node.role.kind === 'pre-candidate' && node.id === 1 && node.now < 30) node.become({ kind: 'follower' });",
);

/** A node stores its new term and its vote before it shows itself as a candidate. */
const SHOWS_ROLE_LAST = before(
  'election.ts',
  "node.become({ kind: 'candidate'",
  'node.save({ vote: node.id });',
);

/** A node gives up the campaign of a transfer between storing its new term and its vote. */
const STOPS_BEFORE_VOTE = before(
  'election.ts',
  "node.become({ kind: 'candidate'",
  "if (forced) return node.become({ kind: 'follower' });",
);

/** A node remembers an order instead of obeying it, and forces the campaign of its next timeout. */
const KEEPS_ORDER: readonly Edit[] = [
  eachCall(
    "if (input.force || input.body?.kind === 'timeout-now') return void (node.wasForced = true);",
  ),
  [
    'inputs.ts',
    'node.electionTimeout) campaign(node)',
    'node.electionTimeout) campaign(node, node.wasForced)',
  ],
];
const DEAF_LATER = 'tick 30; cut 0 -> 1; tick 40';
const BLOCKED = `${LED}; disk 1 slow 4; client 1 sends a to 0; tick 2`;
const forced = (design: string, lines: string, edits: readonly Edit[] = []) => ({
  design,
  edits: [...FORCED_CAMPAIGNS, ...edits],
  lines: `${lines}; campaign 1 by force; ${DEAF_LATER}`,
});
const OBEYS_TOO_LATE = { mistake: 'forces a campaign long after its order', edits: KEEPS_ORDER };

/** A leader that restarts moves on to the next term, as in KRaft. */
const LEAVES_TERM = eachTick(
  "if (node.role.kind === 'follower' && node.hard.vote === node.id && node.now === 3) node.enterTerm(node.term + 1);",
);

/** n1 lacks an entry, and has rejected the only request that it got from its leader n0. */
const rejecting = (options: string): string =>
  `cluster of 3 with ${options}, logs [1] [] [1]; set 1.leaderTimeout to 12; tick 5; drop all vote-request from 0 to 1; cut 1 -> 0; campaign 0; settle; tick 2; cut 0 -> 2`;
const REJECTION_IS_NO_CONTACT: readonly Edit[] = [
  ['follower.ts', 'node.heardAt = node.now;', ''],
  before('follower.ts', 'if (fresh.length > 0)', 'node.heardAt = node.now;'),
  ['node.ts', 'heardAt = 0;', 'heardAt = -Infinity;'],
];

const TWO_GIVE_UP = 'settle; cut 0 -> {1 2}; campaign 1; settle; set 2.leaderTimeout to 1; tick 2';

/** A node needs no pre-votes if it is a quorum with a peer that has just requested some. */
const skipsPreVote = (design: string, edits: readonly Edit[] = []) =>
  beside(
    {
      design,
      edits: [
        ...edits,
        eachCall(
          "if (input.body?.kind === 'pre-vote-request') node.asker = { id: input.body.from, at: node.now };",
        ),
        [
          'election.ts',
          'preVote && !forced',
          'preVote && !forced && !(node.asker?.at >= node.now - 1 && hasMajority(node.members, (id) => id === node.id || id === node.asker.id))',
        ],
      ],
      lines: `${LED}; ${TWO_GIVE_UP}`,
    },
    {
      mistake: 'skips its pre-vote although the two are no quorum',
      edits: [['election.ts', 'id === node.asker.id', 'true']],
      lines: `cluster of 5; ${ELECT}; ${TWO_GIVE_UP}`,
    },
  );

export const DISRUPTIONS = {
  'leader-heeds-candidate/during-write': guardsOnlyPreVotes(0),
  'follower-heeds-candidate/during-write': guardsOnlyPreVotes(1),
  'follower-heeds-candidate/own-leader': beside(
    {
      design: 'paper',
      edits: [HEEDS_LEADER],
      lines: `${WITHOUT_PRE_VOTE}; ${LEADER_RESTARTS}; campaign 0; settle; tick 4; transfer leadership to 1; tick 10; campaign 0; settle`,
    },
    {
      mistake: 'also heeds the leader before its present one',
      edits: [
        heedsIf('from === node.firstLeader && leader !== node.id'),
        before('follower.ts', 'node.leader = node.lastLeader', 'node.firstLeader ??= leader;'),
      ],
    },
  ),
  'follower-heeds-candidate/hurried': {
    legal: {
      given: WITHOUT_PRE_VOTE,
      lines: 'forget leader 1; campaign 2; deliver all vote-request',
    },
    bug: {
      mistake: 'heeds a candidate because another node was told to campaign',
      design: 'paper',
      edits: [heedsIf('leader !== node.id')],
      lines: `${WITHOUT_PRE_VOTE}; campaign 2; deliver all vote-request`,
    },
  },
  'follower-heeds-candidate/rejected-request': beside(
    {
      design: 'rpc',
      edits: [...TIMER_NEEDS_ACCEPTANCE, GIVES_UP],
      lines: `${rejecting('preVote on')}; tick 6; campaign 2; settle`,
    },
    {
      mistake: 'votes while it names the leader whose request it has rejected',
      edits: REJECTION_IS_NO_CONTACT,
      lines: `${rejecting('preVote off')}; campaign 2; settle`,
    },
  ),
  'follower-heeds-candidate/unread-request': beside(
    {
      design: 'blocking',
      edits: [DROPS_WHILE_BLOCKED],
      lines: `${WITHOUT_PRE_VOTE}; set 1.leaderTimeout to 30; disk 1 slow 12; client 1 sends a to 0; tick 11; cut 0 -> 1; tick 5; campaign 2; settle`,
    },
    {
      mistake: 'forgets its contact whenever it stores entries',
      edits: [before('follower.ts', 'node.append(entries);', 'node.heardAt = -Infinity;')],
      lines: `${WITHOUT_PRE_VOTE}; disk 1 slow 4; client 1 sends a to 0; tick 4; cut 0 -> 1; tick 4; campaign 2; settle`,
    },
  ),
  'term-without-campaign/hurried': beside(
    forced('separate-vote', BLOCKED, [SHOWS_ROLE_LAST]),
    OBEYS_TOO_LATE,
  ),
  'term-without-campaign/unfinished-campaign': beside(
    {
      design: 'separate-vote',
      edits: [STOPS_BEFORE_VOTE],
      lines: `cluster of 5; ${ELECT}; tick 5; allow error timed-out: transfer leadership to 1; tick 5; elect 0; ${DEAF_LATER}`,
      options: { waive: ['transfer-fails'] },
    },
    {
      mistake: 'repeats the order at its next timeout, and so enters another term',
      edits: [eachCall("node.wasForced ||= input.body?.kind === 'timeout-now';"), KEEPS_ORDER[1]],
    },
  ),
  'term-without-campaign/former-leader': beside(
    {
      design: 'paper',
      edits: [LEAVES_TERM],
      lines: `${LED}; crash 1; restart 1; tick 8; ${LEADER_RESTARTS}; tick 2`,
    },
    {
      mistake: 'also leaves its term when it restarts as a follower',
      edits: [
        ['inputs.ts', 'node.hard.vote === node.id', 'node.hard.vote >= 0 && node.hasRestarted'],
        before('inputs.ts', "if (on.has('resumes'))", 'node.hasRestarted = node.term > 0;'),
      ],
    },
  ),
  'term-without-campaign/lapsed-contact': skipsPreVote('separate-vote', [SHOWS_ROLE_LAST]),
  'campaign-without-pre-votes/lapsed-contact': skipsPreVote('paper'),
  'campaign-without-pre-votes/hurried': beside(
    {
      design: 'paper',
      lines: `${LED}; allow error timed-out: transfer leadership to 1; ${DEAF_LATER}`,
    },
    { ...OBEYS_TOO_LATE, options: { waive: ['transfer-fails'] } },
  ),
  'campaign-without-pre-votes/during-write': beside(forced('blocking', BLOCKED), OBEYS_TOO_LATE),
  'pre-votes-against-leader/hurried': beside(forced('paper', `${LED}; campaign 1`), OBEYS_TOO_LATE),
  'pre-votes-against-leader/during-write': beside(
    forced('blocking', `${BLOCKED}; campaign 1`),
    OBEYS_TOO_LATE,
  ),
  'pre-votes-against-leader/former-leader': beside(
    {
      design: 'paper',
      edits: [HEEDS_LEADER],
      lines: `cluster of 5; ${ELECT}; ${LEADER_RESTARTS}; campaign 1; settle; campaign 0; settle`,
    },
    {
      mistake: 'grants a pre-vote to any candidate, not only to its leader',
      edits: [heedsIf('leader !== node.id')],
    },
  ),
  'pre-votes-against-leader/lapsed-contact': beside(
    {
      design: 'rpc',
      edits: TIMER_NEEDS_ACCEPTANCE,
      lines: `${rejecting('preVote on')}; tick 6; campaign 2; settle`,
    },
    {
      mistake: 'pre-votes while it names the leader whose request it has rejected',
      edits: REJECTION_IS_NO_CONTACT,
      lines: `${rejecting('preVote on')}; campaign 2; settle`,
    },
  ),
} satisfies SomeCases;
