// Leaders that step down too early, or too late.

import type { Edit } from '../../../designs/planted.ts';
import { FORCED_CAMPAIGNS } from '../elections/edits.ts';
import { PAUSES } from '../elections/timers.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import {
  before,
  can,
  LED,
  onCall,
  pair,
  FAILS_ON_ACT,
  resignsIf,
  SHOWS_COMMITS_LATE,
  TRY,
} from './parts.ts';

/** With `FAILS_ON_ACT`, these would only warn. */
const CONVENTIONS = { failOn: 'convention' } as const;
const WRITE = `${TRY} client 1 sends a to 0 without redirects`;
/** n0 cannot commit its removal, although all answer its heartbeats. */
const REMOVING = `${LED}; disk {1 2} slow 200; ${TRY} remove 0; tick 3`;
const RESIGNS_AT_REMOVAL = resignsIf('!isVoter(node.members, node.id)');
const NEVER_CHECKS: Edit = ['leader.ts', '!isCommitQuorum(node, leader, isHeard)', 'false'];

const PAUSE = 'pause goroutines at "loop/1" on 0';
/** `check` replaces the condition under which a leader steps down, and reads `node.waits`. */
const pausedCheck = (check: string, lines: string, mistake: string) =>
  pair(
    {
      design: 'paper',
      edits: [...PAUSES, ['leader.ts', NEVER_CHECKS[1], check]],
      options: CONVENTIONS,
      lines: `${LED}; ${PAUSE} for 30; ${lines}`,
    },
    {
      mistake,
      edits: [['leader.ts', 'node.waits', 'node.hasWaited']],
      lines: `${LED}; ${PAUSE} for 2; ${lines}`,
    },
  );

/** A leader needs a quorum within so many election timeouts. */
const checksWithin = (timeouts: number): Edit => [
  'leader.ts',
  'since = now - ',
  `since = now - ${timeouts} * `,
];

/** A leader reads its quorum check before the messages that arrived during its write. */
const CHECKS_FIRST: Edit = [
  'server.ts',
  'this.queue.push(input);',
  "if (input.call === 'tick') this.queue.unshift(input); else this.queue.push(input);",
];

const STORES_TERM_AS_IT_LEAVES: Edit = [
  'leader.ts',
  "delay) return;\n  node.become({ kind: 'follower' });",
  "delay) return; node.become({ kind: 'follower' }); node.save({});",
];

const SHUTS_DOWN: Edit[] = [
  FAILS_ON_ACT,
  can('shutdown'),
  onCall(
    "if (input.call === 'shutdown') { node.become({ kind: 'follower' }); node.endsAt = node.now + 4; } if (node.now >= node.endsAt) node.outbox.open.shutDown = { open: 0 };",
  ),
];

/** A leader steps down for a response of a later term, and stays in its own. */
const KEEPS_TERM: Edit = before(
  'inputs.ts',
  'if (message.term > node.term &&',
  "if (message.term > node.term && message.kind === 'append-response') return node.become({ kind: 'follower' });",
);
/** Makes a leader with `KEEPS_TERM` only note the time of that response. */
const IGNORES_TERM: Edit = [
  'inputs.ts',
  "return node.become({ kind: 'follower' });",
  'return void (node.rejectedAt = node.now);',
];
/** A leader steps down before it stores a later term, and shows that term only afterwards. */
const RESIGNS_FIRST = before(
  'inputs.ts',
  'node.enterTerm(message.term);',
  "node.become({ kind: 'follower' });",
);
const OUTDATED =
  'cluster of 3 with preVote off; no convergence; elect 0; tick 25; drop all vote-request; campaign 2; tick 6; isolate 2; tick 30';
/** The same while n0 cannot commit its removal, although a quorum answers its heartbeats. */
const OUTDATED_WHILE_REMOVING = `cluster of 5 with preVote off; no convergence; elect 0; tick 25; disk {2 3} slow 200; ${TRY} remove 0; drop all vote-request; tick 3; campaign 4; tick 6; isolate 4; tick 30`;

function stalledDisk(given: string): ExemptionCases {
  const watchesDisk = [
    can('stalled-disks'),
    onCall('if (!node.outbox.isWriting) node.idleAt = node.now;'),
    resignsIf('now - node.idleAt > options.electionTimeoutTicksMin'),
  ];
  return pair(
    { design: 'paper', edits: watchesDisk, lines: `${given}; disk 0 slow 20; ${WRITE}; tick 15` },
    {
      mistake: 'takes every write for a stalled disk',
      edits: [resignsIf('node.outbox.isWriting')],
    },
  );
}

/** A leader reads its disk in each tick, and steps down if that fails. */
function storageError(given: string): ExemptionCases {
  const meetsError = [
    can('read-errors'),
    onCall("if (input.call === 'failStorage') node.errors = 1;"),
    resignsIf('node.errors-- > 0'),
  ];
  return pair(
    {
      design: 'paper',
      edits: meetsError,
      lines: `${given}; disk 0 fails next read; tick 2; elect 0; tick 30`,
    },
    {
      mistake: 'steps down again for the same error',
      edits: [resignsIf('node.term > 1 && now > leader.membersAt + 20')],
    },
  );
}

/** n0 leads again, and n1 answers only one request of its former term, or else all requests. */
function earlierRequest(change: string): ExemptionCases {
  const ledAgain = `${LED}; hold append-request; set 1.leaderTimeout to 50; isolate 2; ${change}; tick 12; campaign 0; tick until 0 is leader; tick 7`;
  return pair(
    { design: 'paper', lines: `${ledAgain}; deliver next append-request from 0 to 1; tick 5` },
    {
      mistake: 'stops hearing a peer that has rejected a request of an earlier term',
      edits: [
        before(
          'replication.ts',
          'if (peer === undefined || serial',
          'if (peer && (peer.isDead ||= serial === 0)) return;',
        ),
      ],
      lines: `${ledAgain}; deliver all append-request from 0 to 1; tick 5`,
    },
  );
}

export const STEP_DOWNS = {
  'steps-down-early/earlier-request': earlierRequest(`${TRY} reconfigure to {1}; tick 2`),
  'steps-down-with-quorum/earlier-request': earlierRequest('tick 2'),
  'steps-down-early/hidden-commit': pair(
    {
      design: 'blocking',
      edits: [SHOWS_COMMITS_LATE, STORES_TERM_AS_IT_LEAVES],
      lines: `cluster of 3 with checkQuorum off; elect 0; tick 12; hold append-response; ${TRY} remove 0; tick 6; release; tick 9`,
    },
    {
      mistake: 'leaves after a while, without acknowledgements',
      edits: [['leader.ts', 'configuration.index > node.commit', 'now < leader.membersAt + 3']],
    },
  ),
  'steps-down-early/shutdown': pair(
    {
      design: 'paper',
      edits: SHUTS_DOWN,
      options: CONVENTIONS,
      lines: `${REMOVING}; shut down 0 cleanly; tick 3`,
    },
    {
      mistake: 'leaves early while another node shuts down',
      edits: [RESIGNS_AT_REMOVAL],
      lines: `${LED}; shut down 2 cleanly; remove 0; tick 3`,
    },
  ),
  'steps-down-early/later-term': pair(
    { design: 'paper', edits: [KEEPS_TERM], lines: OUTDATED_WHILE_REMOVING },
    {
      mistake: 'ignores that response, and leaves early much later',
      edits: [
        IGNORES_TERM,
        resignsIf('!isVoter(node.members, node.id) && now > node.rejectedAt + 20'),
      ],
    },
  ),
  'steps-down-early/hidden-term': pair(
    {
      design: 'blocking',
      edits: [RESIGNS_FIRST],
      lines: `cluster of 3 with checkQuorum off; no convergence; elect 0; tick 12; isolate 0; ${TRY} remove 0; tick 3; elect 1; disk 0 slow 3; heal; cut 0 -> 1; cut 0 -> 2; tick 12`,
    },
    {
      mistake: 'leaves early for a later leader’s request, and writes, but stays in its term',
      edits: [
        before(
          'inputs.ts',
          'if (message.term > node.term &&',
          "if (message.term > node.term && !node.members.voters.includes(node.id)) { node.become({ kind: 'follower' }); node.save({}); return; }",
        ),
      ],
    },
  ),
  'steps-down-early/not-promised': pair(
    { design: 'paper', edits: [checksWithin(0.6)], lines: `${REMOVING}; isolate 0; tick 12` },
    { mistake: 'leaves although a quorum has just answered', edits: [RESIGNS_AT_REMOVAL] },
  ),
  'steps-down-early/during-write': pair(
    {
      design: 'blocking',
      edits: [CHECKS_FIRST],
      lines: `${LED}; hold append-response; ${TRY} remove 0; tick 2; disk 0 slow 12; ${WRITE}; tick 10; release; tick 6`,
    },
    {
      mistake: 'leaves as soon as it has stored its removal',
      edits: [RESIGNS_AT_REMOVAL],
      lines: `${LED}; disk 0 slow 1; remove 0; tick 6`,
    },
  ),
  'steps-down-early/late-answers': pair(
    {
      design: 'rpc',
      edits: [['replication.ts', 'RPC_TIMEOUT * node', '0.4 * node']],
      lines: `${LED}; hold append-response; ${TRY} remove 0; tick 9; deliver next append-response from 1; deliver next append-response from 2; tick 9`,
    },
    {
      mistake: 'leaves early after a fault that delays no answer',
      edits: [RESIGNS_AT_REMOVAL],
      lines: `${LED}; disk 1 slow 1; remove 0; tick 6`,
    },
  ),
  'steps-down-early/stalled-disk': stalledDisk(REMOVING),
  'steps-down-early/storage-error': storageError(
    `${LED}; drop all append-request with entries; ${TRY} remove 0; tick 3`,
  ),
  'steps-down-with-quorum/stalled-disk': stalledDisk(LED),
  'steps-down-with-quorum/storage-error': storageError(LED),
  'steps-down-with-quorum/later-term': pair(
    { design: 'paper', edits: [KEEPS_TERM], lines: OUTDATED },
    {
      mistake: 'ignores that response, and steps down much later',
      edits: [IGNORES_TERM, resignsIf('now > node.rejectedAt + 20')],
    },
  ),
  'steps-down-with-quorum/ordered-campaign': pair(
    {
      design: 'blocking',
      edits: [...FORCED_CAMPAIGNS, RESIGNS_FIRST],
      lines: `${LED}; campaign 1; tick 9; settle; campaign 1 by force; settle`,
    },
    {
      mistake: 'steps down soon after a pre-vote that has failed',
      edits: [
        onCall(
          "if (input.body?.kind === 'pre-vote-request' && node.role.kind === 'leader') node.askedAt = node.now;",
        ),
        resignsIf('now > node.askedAt + 3'),
      ],
    },
  ),
  'steps-down-with-quorum/new-options': pair(
    // The quorum check shares the election timer.
    {
      design: 'paper',
      edits: [['leader.ts', 'now - options.electionTimeoutTicksMin', 'now - node.electionTimeout']],
      lines: `${LED}; set 0.leaderTimeout to 6; tick 9; settle; isolate 0; set 0.leaderTimeout to 5; tick 9`,
    },
    {
      mistake: 'steps down when that timer expires, whoever has answered',
      edits: [
        onCall(
          "if (input.call === 'timeout' && node.role.kind === 'leader') node.dueAt = node.now + input.ticks;",
        ),
        resignsIf('now >= node.dueAt'),
      ],
    },
  ),
  'steps-down-with-quorum/earlier-transfer': pair(
    {
      design: 'paper',
      edits: [resignsIf('leader.transfer?.isOrdered')],
      lines: `${LED}; drop all timeout-now; ${TRY} transfer leadership to 1; tick 4; elect 0; tick 15`,
    },
    {
      mistake: 'steps down for the same transfer in its next term',
      edits: [
        before('leader.ts', 'transfer.isOrdered = true;', 'node.hasOrdered = true;'),
        resignsIf('node.hasOrdered && now > leader.membersAt + 12'),
      ],
    },
  ),
  'steps-down-with-quorum/new-configuration': pair(
    // Until a change is committed, the old voters must answer, too.
    {
      design: 'paper',
      edits: [
        resignsIf(
          '!hasMajority(node.log.configurationAt(node.commit).members, (id) => id === node.id || leader.peers.get(id)?.heardAt > now - 10)',
        ),
      ],
      lines: `cluster of 4; no convergence; elect 0; tick 12; crash 2 3; disk 1 slow 30; tick 5; ${TRY} remove 3; tick 9`,
    },
    {
      mistake: 'steps down after every change',
      edits: [resignsIf('node.configuration.index > 0')],
      lines: 'cluster of 4; elect 0; tick 12; remove 3; tick 9',
    },
  ),
  'leads-without-quorum/new-configuration': pair(
    {
      design: 'paper',
      edits: [checksWithin(1.8)],
      lines: `${LED}; isolate 0; tick 12; ${TRY} remove 2 through 0; tick 40`,
    },
    {
      mistake: 'checks no quorum during a change',
      edits: [['leader.ts', 'leader.membersAt >= since', 'node.configuration.index > node.commit']],
    },
  ),
  'leads-without-quorum/not-promised': pair(
    {
      design: 'paper',
      edits: [
        checksWithin(1.8),
        before('requests.ts', 'leader.transfer = {', 'leader.membersAt = node.now;'),
      ],
      lines: `${LED}; pause 1; pause 2; tick 12; ${TRY} transfer leadership to 1; tick 40`,
    },
    {
      mistake: 'checks no quorum after a transfer',
      edits: [['requests.ts', 'membersAt = node.now', 'membersAt = Infinity']],
    },
  ),
  'leads-without-quorum/by-adapter': pair(
    {
      design: 'paper',
      options: CONVENTIONS,
      edits: [
        checksWithin(3),
        FAILS_ON_ACT,
        before(
          'switches.ts',
          "name: 'design'",
          "bounds: [{ rule: 'leads-without-quorum', timeouts: 4, reason: 'It checks seldom.' }],",
        ),
      ],
      lines: `${LED}; isolate 0; tick 50`,
    },
    { mistake: 'leads beyond its own bound', edits: [NEVER_CHECKS] },
  ),
  'leads-without-quorum/during-write': pair(
    { design: 'blocking', lines: `${LED}; isolate 0; disk 0 slow 30; ${WRITE}; tick 50` },
    {
      mistake: 'restarts its quorum check with each write',
      edits: [before('requests.ts', 'node.appendNew({ data:', 'role.membersAt = node.now;')],
      lines: `${LED}; isolate 0; disk 0 slow 2; set client.timeout to 7; repeat 8 times; ${WRITE}; tick 8; end`,
    },
  ),
  'leads-without-quorum/paused-goroutine': pausedCheck(
    `!node.waits && ${NEVER_CHECKS[1]}`,
    'isolate 0; tick 50',
    'never checks its quorum again after a pause',
  ),
  'steps-down-with-quorum/paused-goroutine': pausedCheck(
    `(node.waits && now > (node.waitedAt ??= now) + 25) || ${NEVER_CHECKS[1]}`,
    'tick 50',
    'ignores responses long after a pause',
  ),
} satisfies SomeCases;
