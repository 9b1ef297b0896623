// Exemptions of the rules about when a node may be a candidate.

import type { Edit } from '../../../designs/planted.ts';
import { ELECT, LED, PLAIN } from '../../bugs.ts';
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

/** Lines that reset the timer of n1, by a vote or by a heartbeat, and then leave it alone. */
const VOTE = 'drop all vote-response; campaign 0; settle; isolate 1';
const HEARTBEAT = 'elect 0; tick 4; isolate 1';

const shortTimer = (reset: string) =>
  beside(
    { design: 'paper', lines: `${PLAIN}; ${reset}; set 1.leaderTimeout to 8; tick 9` },
    {
      mistake: 'waits only half of the timeout that it was given',
      edits: [['server.ts', '= input.ticks', '= input.ticks / 2']],
    },
  );

/** A node obeys a TimeoutNow in its next tick. */
const OBEYS_NEXT_TICK: readonly Edit[] = [
  eachCall("if (input.body?.kind === 'timeout-now') return void (node.isOrdered = true);"),
  eachTick(
    "if (node.isOrdered && node.role.kind === 'follower') { node.isOrdered = false; campaign(node); }",
  ),
];
const ordered = (given: string) =>
  beside(
    {
      design: 'paper',
      edits: OBEYS_NEXT_TICK,
      lines: `${given}; campaign 0; settle; transfer leadership to 1; tick 8; campaign 2; settle; tick 2`,
    },
    { mistake: 'obeys one order twice', edits: [['inputs.ts', 'node.isOrdered = false;', '']] },
  );

/** One goroutine waits as long as the test says, and `node.waits` tells that. */
export const PAUSES: readonly Edit[] = [
  [
    'switches.ts',
    "failOn: 'convention',",
    "failOn: 'act', places: [{ name: 'loop/1', where: 'loop' }],",
  ],
  eachCall(`if (input.call === 'pause') {
    node.hasWaited = true;
    node.waits = input.goroutines !== 'none';
    node.outbox.open.paused = [{ place: input.place, where: 'loop', waits: node.waits }];
  }`),
];
/** `PAUSES` declares `failOn: act`, with which conventions only warn. */
const STRICT = { failOn: 'convention' } as const;
const PAUSE = 'pause goroutines at "loop/1" on 1';
/** That goroutine resets the timer. */
const RESETS_LATE: readonly Edit[] = [
  ...PAUSES,
  [
    'follower.ts',
    'node.heardAt = node.timerStartedAt = node.now;',
    'node.heardAt = node.now; if (!node.waits) node.timerStartedAt = node.now;',
  ],
  [
    'election.ts',
    'if (!isPre) node.timerStartedAt',
    'if (!isPre && !node.waits) node.timerStartedAt',
  ],
];
const VOTES_OFTEN = 'drop all vote-response; repeat 20 times; campaign 0; tick 5; end';
const paused = (given: string, lines: string, file: string) =>
  beside(
    {
      design: 'paper',
      edits: RESETS_LATE,
      options: STRICT,
      lines: `${given}; ${PAUSE} for 30; ${lines}`,
    },
    {
      mistake: 'never resets its timer again after a pause',
      edits: [[file, '!node.waits', '!node.hasWaited']],
      lines: `${given}; ${PAUSE} for 2; ${lines}`,
    },
  );

/** n1 campaigns for the term that n0 wins. */
const RIVALS = 'campaign 0; campaign 1; tick 6';
const staysIf = (condition: string): Edit => [
  'follower.ts',
  "node.role.kind !== 'follower'",
  `node.role.kind !== 'follower' && !(${condition})`,
];

/** As in etcd's raft. */
const COUNTS_LATE_PRE_VOTES = [
  [
    'election.ts',
    'vote.serial !== node.serial',
    "(vote.kind === 'vote-response' && vote.serial !== node.serial)",
  ],
  ['election.ts', ' && vote.term === nextTerm(node)', ''],
] as const;

/** n0 begins its second round while it writes term 1. Only n1 hears of that round, and n3's first answer is late. */
const lateGrant = (line: string): string =>
  [
    'cluster of 5 with preVote on, electionTimeout 100..200; no convergence; disk 0 slow 6; isolate 4',
    'hold pre-vote-response from 3; drop all vote-request; campaign 0; tick until 0.term is 1',
    `campaign 0; drop all pre-vote-request to {2 3}; ${line}; tick 12`,
  ].join('; ');

export const TIMERS = {
  'vote-restarts-no-timer/hurried': shortTimer(VOTE),
  'times-out-early/hurried': shortTimer(HEARTBEAT),
  'vote-restarts-no-timer/ordered': ordered(PLAIN),
  'times-out-early/ordered': ordered(`${PLAIN}; drop all vote-request to 1`),
  'vote-restarts-no-timer/paused-goroutine': paused(PLAIN, VOTES_OFTEN, 'election.ts'),
  'times-out-early/paused-goroutine': paused(LED, 'tick 60', 'follower.ts'),
  'vote-restarts-no-timer/sole-voter': beside(
    {
      design: 'paper',
      edits: [
        eachTick(
          "if (node.role.kind === 'follower' && node.members.voters.length === 1 && !node.members.outgoing?.length) campaign(node);",
        ),
      ],
      lines:
        'cluster of 2 with preVote off, electionTimeout 40..50; campaign 0; settle; remove 0; tick 20',
    },
    {
      mistake: 'takes itself for the only voter in a joint configuration',
      edits: [['inputs.ts', '&& !node.members.outgoing?.length', '']],
      design: 'always-joint',
    },
  ),
  'times-out-early/rejected-request': beside(
    {
      design: 'rpc',
      edits: TIMER_NEEDS_ACCEPTANCE,
      lines: `${PLAIN}, logs [1] [] [1]; set 1.leaderTimeout to 12; tick 5; drop all vote-request to 1; cut 1 -> 0; ${ELECT}`,
    },
    {
      mistake: 'expires its timer when it rejects a request, although it has just accepted one',
      edits: [
        before('follower.ts', 'const hint =', 'node.timerStartedAt = -100;'),
        [
          'replication.ts',
          'term: log.termAt(peer.next - 1)',
          'term: now > 12 ? 0 : log.termAt(peer.next - 1)',
        ],
      ],
      lines: `${LED}; tick 10`,
    },
  ),
  'times-out-early/unread-request': beside(
    {
      design: 'blocking',
      edits: [DROPS_WHILE_BLOCKED],
      lines: `${LED}; set 1.leaderTimeout to 12; disk 1 slow 8; client 1 sends a to 0; tick 8; isolate 1; tick 10`,
    },
    {
      mistake: 'resets its timer only for heartbeats, and not for entries that it stores',
      edits: [
        TIMER_NEEDS_ACCEPTANCE[0],
        before(
          'follower.ts',
          'if (fresh.length > 0)',
          'if (fresh.length === 0) node.timerStartedAt = node.now;',
        ),
      ],
      lines: `${LED}; set 1.leaderTimeout to 12; disk 1 slow 2; isolate 1; tick 5; heal; client 1 sends a to 0; tick 2; isolate 1; tick 10`,
    },
  ),
  'too-few-pre-votes/during-write': beside(
    {
      design: 'paper',
      edits: COUNTS_LATE_PRE_VOTES,
      lines: lateGrant('release; tick 1; disk 0 full for 6'),
    },
    {
      mistake: 'keeps a pre-vote of the round before',
      edits: [
        [
          'election.ts',
          "'pre-candidate', votes: new Set([node.id",
          "'pre-candidate', votes: new Set([node.term > 0 ? 2 : node.id, node.id",
        ],
      ],
      lines: lateGrant('tick 1'),
    },
  ),
  'too-few-pre-votes/hurried': beside(
    {
      design: 'paper',
      edits: FORCED_CAMPAIGNS,
      lines: 'cluster of 3; isolate 0; campaign 0; campaign 0 by force; tick 50',
    },
    {
      mistake: 'needs no pre-votes ever after a forced campaign',
      edits: [
        eachCall('node.wasForced ||= input.force;'),
        eachTick(
          "if (node.wasForced && node.role.kind === 'pre-candidate') return campaign(node, true);",
        ),
      ],
    },
  ),
  'candidate-stays/during-write': beside(
    {
      design: 'blocking',
      // Another thread acknowledges nothing new while the main one writes.
      edits: [
        before(
          'server.ts',
          "if (input.call === 'written') {",
          `if (outbox.isBlocked && input.body?.kind === 'append-request' && input.body.term === node.term) {
        node.sendEarly(input.body.from, { kind: 'append-response', serial: 0, refused: false, index: 0, commit: 0 });
        return { messages: [outbox.open.messages.pop()] };
      }`,
        ),
        before(
          'follower.ts',
          "if (node.role.kind !== 'follower'",
          "if (node.role.kind === 'candidate' && !node.hard.isDecided) node.save({ isDecided: true });",
        ),
      ],
      lines: `${PLAIN}; campaign 0; campaign 1; disk 1 slow 4; tick 6; disk 1 works; tick 6`,
    },
    { mistake: 'is still a candidate after the write', edits: [staysIf('true')] },
  ),
  'candidate-stays/hurried': beside(
    {
      design: 'paper',
      // It takes the role at once, and raises its term in its next tick.
      edits: [
        eachCall(
          "if (input.call === 'campaign' && node.id === 1) { node.isDue = node.wasOrdered = true; return node.become({ kind: 'candidate', votes: new Set() }); }",
        ),
        eachTick('if (node.isDue) { node.isDue = false; campaign(node); }'),
        staysIf('node.isDue'),
      ],
      lines: `${PLAIN}; ${ELECT}; campaign 1; tick 0 3 times; settle; campaign 2; tick 6`,
    },
    {
      mistake: 'yields to no leader after an order',
      edits: [['follower.ts', 'node.isDue', 'node.wasOrdered']],
      lines: `${PLAIN}; campaign 1; tick 1 1 times; drop pending from 1 to 2; campaign 0; tick 6`,
    },
  ),
  'candidate-stays/paused-goroutine': beside(
    {
      design: 'paper',
      edits: [...PAUSES, staysIf('node.waits')],
      options: STRICT,
      lines: `${PLAIN}; ${PAUSE} for 5; ${RIVALS}`,
    },
    {
      mistake: 'stays a candidate long after the pause',
      edits: [['follower.ts', 'node.waits', 'node.hasWaited']],
      lines: `${PLAIN}; ${PAUSE} for 5; ${RIVALS}; set 1.leaderTimeout to 50; tick 30`,
    },
  ),
} satisfies SomeCases;
