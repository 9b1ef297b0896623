// Exemptions of the rules about votes, and about the leader that a follower names.

import type { Edit } from '../../../designs/planted.ts';
import { ELECT, PLAIN } from '../../bugs.ts';
import type { SomeCases } from '../trial.ts';
import { before, beside, eachCall, eachTick } from './edits.ts';

const IS_GRANTED = 'if (!isStale && isFree && isUpToDate) {';
const beforeGrant = (code: string): Edit => before('election.ts', IS_GRANTED, code);

/** A candidate that cannot store its own vote goes on without it. */
const OWN_VOTE_FAILS: readonly Edit[] = [
  ['switches.ts', "['changes',", "['write-errors', 'changes',"],
  eachCall("node.fails ||= input.call === 'failStorage';"),
  before(
    'election.ts',
    'if (isSeparate) node.save',
    'if (node.fails) { node.fails = false; node.role.votes.clear(); } else',
  ),
];

/** A voter holds back its vote for n0, and may take it back. */
const HOLDS_VOTE = beforeGrant(
  'if (from === 0 && term === 1 && !isPre && isFree) { node.held = serial; return node.save({ vote: 0 }); }',
);
const takesBack = (vote: number): Edit =>
  eachTick(`if (node.held && node.term === 1) { node.save({ vote: ${vote} }); node.held = 0; }`);
const SENDS_HELD_VOTE = before(
  'inputs.ts',
  'node.held = 0;',
  "node.send(0, { kind: 'vote-response', serial: node.held, refused: false });",
);
const unsentVote = (vote: number) =>
  beside(
    {
      design: 'paper',
      edits: [HOLDS_VOTE, takesBack(vote)],
      lines: `${PLAIN}; campaign 0; tick 4`,
    },
    {
      mistake: 'sends a vote that it has taken back',
      edits: [SENDS_HELD_VOTE],
      failsBy: 'vote-not-durable',
    },
  );

const REMOVAL = `${PLAIN}; ${ELECT}; remove 2; tick 10`;
/** A follower clears its vote, and stores nothing in its place. */
const clearsVote = (condition: string): Edit =>
  before(
    'apply.ts',
    'if (upTo <= applied)',
    `if (!isMember(node.members, id) && node.hard.vote >= 0 && ${condition}) node.save({ vote: NOBODY, isDecided: true });`,
  );
const removed = (waive: string[]) => ({
  legal: {
    design: 'tells-removed',
    edits: [clearsVote('node.configuration.index <= commit')],
    lines: REMOVAL,
  },
  bug: {
    mistake: 'clears its vote before its removal is committed',
    design: 'tells-removed',
    edits: [clearsVote('true')],
    lines: REMOVAL,
    options: { waive },
  },
});

/** A node grants its vote of the present term to a candidate, whatever the request says. */
const grantsIf = (condition: string): Edit =>
  beforeGrant(
    `if (!isPre && ${condition}) { node.save({ vote: from }); return node.send(from, { kind, serial, refused: false }); }`,
  );
const GRANTS_LEADER = grantsIf('from === node.leader');

const FORMER_LEADER = `${PLAIN}; ${ELECT}; crash 0; restart 0; tick 2`;
/** n0 has won the next term, and crashes before its status shows that. */
const unseenVictory = (crash: string, start = PLAIN): string =>
  `${start}; campaign 0; tick; disk 0 slow 5; ${crash}; disk 0 works; restart 0; tick 2`;
/** A node that has restarted names itself if it has stored this. */
const namesItself = (condition: string): Edit[] => [
  ['switches.ts', "['changes',", "['exact-leader', 'changes',"],
  ['inputs.ts', 'maybeResume(node);', `node.hasWon = node.hard.vote === node.id && ${condition};`],
  eachTick('if (node.hasWon && node.now === 1) node.leader = node.id;'),
];

const NAMES_CANDIDATE = before(
  'election.ts',
  'if (!isPre && vote !== from)',
  'if (!isPre) node.lastLeader = from;',
);

export const VOTES = {
  'two-votes/own-vote-not-stored': beside(
    {
      design: 'separate-vote',
      edits: OWN_VOTE_FAILS,
      lines: `${PLAIN}; disk 0 fails next write; drop all vote-response to 1; campaign 0; campaign 1; settle`,
    },
    {
      mistake: 'counts its own vote after it has voted for another',
      edits: [['election.ts', 'node.role.votes.clear();', '']],
    },
  ),
  'vote-cleared/unsent-vote': unsentVote(-1),
  'vote-changed/unsent-vote': unsentVote(2),
  'vote-cleared/removed': removed([]),
  'sent-vote-erased/removed': removed(['vote-cleared']),
  'vote-for-shorter-log/winner': beside(
    {
      design: 'paper',
      edits: [GRANTS_LEADER],
      lines: `${PLAIN}; hold vote-request to 2; ${ELECT}; release; tick 2`,
    },
    {
      mistake: 'votes for the winner of an earlier term, whatever its log',
      edits: [
        grantsIf('ledBefore.has(from)'),
        before('election.ts', 'const STRIDE', 'const ledBefore = new Set();'),
        before('election.ts', 'const hasBegun', 'ledBefore.add(node.id);'),
      ],
      lines: `${PLAIN}; ${ELECT}; crash 0; campaign 1; settle; crash 1; restart 0; isolate 0; campaign 0; heal; campaign 0; settle`,
    },
  ),
  'vote-not-asked-for/winner': beside(
    {
      design: 'paper',
      edits: [GRANTS_LEADER],
      lines: `${PLAIN}; hold vote-request to 2; campaign 0; tick; isolate 2; campaign 0; heal; settle; release; tick 2`,
    },
    {
      mistake: 'grants an old request of a candidate that has not won',
      edits: [grantsIf('isStale && vote === NOBODY')],
      lines: `${PLAIN}, logs [1] [] [1]; hold vote-request from 0; campaign 0; settle; cut 1 <-> 0; campaign 1; campaign 1; campaign 1; settle; release; tick 2`,
    },
  ),
  'pre-vote-for-shorter-log/during-write': beside(
    {
      design: 'paper',
      edits: [
        [
          'election.ts',
          'const own = node.log.last;',
          "const { index } = node.outbox.durable; const own = request.kind === 'vote-request' ? node.log.last : { index, term: node.log.termAt(index) };",
        ],
      ],
      lines: `cluster of 3; ${ELECT}; cut 0 -> 2; disk 1 full; client 1 sends a to 0; tick 3; crash 0; tick 30; disk 1 works; tick 2`,
    },
    {
      mistake: 'compares with its commit index, although more is durable',
      edits: [['election.ts', '{ index } = node.outbox.durable', 'index = node.commit']],
      lines: `cluster of 3; ${ELECT}; cut 0 <-> 2; cut 1 -> 0; client 1 sends a to 0; tick 3; disk 1 full; client 2 sends b to 0; tick 3; crash 0; tick 30; disk 1 works; tick 2`,
    },
  ),
  'claims-better-log/log-replaced': beside(
    {
      design: 'silent-refusals+no-no-op',
      lines: `${PLAIN}, logs [1 3] [1 2] [1 2]; disk 0 full; campaign 0; campaign 1; campaign 1; tick 8; disk 0 works; tick`,
    },
    {
      mistake: 'overstates its log, and has ended its campaign when the request leaves',
      edits: [
        [
          'election.ts',
          'last: node.log.last,',
          'last: node.id === 0 ? { ...node.log.last, term } : node.log.last,',
        ],
      ],
      lines: `${PLAIN}; crash 2; disk 0 full; campaign 0; campaign 1; campaign 1; tick 3; disk 0 works; tick`,
    },
  ),
  'leader-never-elected/during-write': {
    legal: {
      design: 'resumes',
      edits: namesItself('node.hard.isDecided'),
      lines: unseenVictory('tick 2; crash 0 keeping vote'),
    },
    bug: {
      mistake: 'names a node whose votes never reached it',
      design: 'resumes',
      edits: namesItself('true'),
      lines: unseenVictory('drop all vote-response; tick 2; crash 0'),
    },
  },
  'leader-never-elected/leader-hint': beside(
    {
      design: 'old-leader-hint',
      edits: [NAMES_CANDIDATE],
      lines: `${PLAIN}; hold vote-response; campaign 0; settle; campaign 1; settle; campaign 1; settle`,
    },
    {
      mistake: 'keeps naming the first candidate that got its vote',
      edits: [
        [
          'election.ts',
          'if (!isPre) node.lastLeader',
          'if (!isPre && node.lastLeader < 0) node.lastLeader',
        ],
      ],
    },
  ),
  'leader-of-earlier-term/during-write': {
    legal: {
      design: 'resumes',
      edits: namesItself('node.hard.isDecided'),
      lines: unseenVictory('tick 2; crash 0 keeping vote', FORMER_LEADER),
    },
    bug: {
      mistake: 'names a former leader whose new votes never reached it',
      design: 'resumes',
      edits: namesItself('true'),
      lines: unseenVictory('drop all vote-response; tick 2; crash 0', FORMER_LEADER),
    },
  },
  'leader-of-earlier-term/leader-hint': beside(
    { design: 'old-leader-hint', lines: `${PLAIN}; ${ELECT}; campaign 1; tick 12` },
    {
      mistake: 'never replaces its hint',
      edits: [
        [
          'follower.ts',
          'node.lastLeader = leader;',
          'node.lastLeader = node.lastLeader < 0 ? leader : node.lastLeader;',
        ],
      ],
    },
  ),
} satisfies SomeCases;
