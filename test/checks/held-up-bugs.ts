// Bugs during or after a hold-up that does not justify them. A model wrote them from the manual,
// without sight of the checks. No scenario asserts anything.

import type { Edit } from '../designs/planted.ts';

interface HeldUpBug {
  readonly name: string;
  /** The outcome, and then the warnings. */
  readonly report: readonly string[];
  readonly design: string;
  readonly lines: string;
  /** The features and bookkeeping that the bug needs. They leave the Raft correct. */
  readonly sound: readonly Edit[];
  /** The bug is `if (when) { does }`, before this text of this file. */
  readonly at: readonly [file: Edit[0], text: string];
  readonly when: string;
  readonly does: string;
}

const LED = 'cluster of 3; elect 0; tick until all follow 0; tick 10';
const INPUT = ['server.ts', "if (input.call === 'written') {"] as const;
const ANSWER = ['server.ts', 'return outbox.take();'] as const;
const COMMAND = ['requests.ts', 'node.appendNew({ data'] as const;

export const insert = ([file, text]: HeldUpBug['at'], code: string): Edit => [
  file,
  text,
  `${code}\n${text}`,
];

const declares = (can: string, fields = ''): Edit[] => [
  ['switches.ts', "['changes',", `[${can} 'changes',`],
  ['switches.ts', "failOn: 'convention'", `${fields} failOn: 'act'`],
];

/** New clients send commands to n0, whether or not earlier ones have a response. */
const commands = (count: number, gap: number): string =>
  Array.from(
    { length: count },
    (_, at) =>
      `allow error not-leader, superseded, timed-out: client ${at + 10} sends v${at} to 0 without redirects; tick ${gap}`,
  ).join('; ');

const NOTES_STALLS = insert(
  INPUT,
  `if (!outbox.isWriting || input.call === 'written') node.diskAt = node.now;
  if (node.now - node.diskAt > 6) node.stalledAt = node.now;`,
);

export const HELD_UP_BUGS: readonly HeldUpBug[] = [
  {
    name: 'each write restarts the quorum check of an isolated leader',
    report: ['leads-without-quorum'],
    design: 'blocking',
    lines: `${LED}; disk 0 slow 3; isolate 0; ${commands(20, 6)}`,
    sound: [],
    at: INPUT,
    when: "input.call === 'written' && node.role.kind === 'leader'",
    does: 'node.role.membersAt = node.now;',
  },
  {
    name: 'a leader whose removal commits during its write forgets to step down',
    report: ['removed-leader-leads'],
    design: 'paper',
    lines: `${LED}; disk 0 slow 4 for 10; remove 0; tick 100`,
    sound: [],
    at: ['leader.ts', 'leader.removedAt ??= now;'],
    when: 'leader.isDeferred ||= node.outbox.isWriting',
    does: 'return;',
  },
  {
    name: 'a membership change that arrives during a write waits for the next command',
    // Not found: the operator repeats the change, and that attempt succeeds.
    report: ['passed'],
    design: 'blocking',
    lines: `${LED}; disk 0 slow 4 for 10; client 1 sends a to 0; tick 2; add 3 as learner; tick 100; client 1 sends b to 0; tick 20`,
    sound: [
      insert(INPUT, "if (input.call === 'propose') queue.push(...(node.parked?.splice(0) ?? []));"),
    ],
    at: INPUT,
    when: "input.call === 'change' && outbox.isBlocked",
    does: '(node.parked ??= []).push(input); return {};',
  },
  {
    name: 'a follower that is writing entries forgets that it hears a leader',
    report: ['follower-heeds-candidate'],
    design: 'paper',
    lines: `cluster of 3 with preVote off; elect 0; tick until all follow 0; disk 1 slow 6; client 1 sends a to 0; tick 3; campaign 2; tick 40`,
    sound: [],
    at: ['election.ts', 'if (options.checkQuorum) return true;'],
    when: "node.role.kind === 'follower' && node.outbox.isWriting",
    does: 'return false;',
  },
  {
    name: 'the first write after a stall that is long over deposes the leader',
    report: ['steps-down-with-quorum'],
    design: 'paper',
    lines: `${LED}; disk 0 full for 10; client 1 sends a to 0; tick 40; disk 0 slow 2; client 1 sends b to 0; tick 40`,
    sound: [NOTES_STALLS],
    at: ['leader.ts', 'const since = now'],
    when: 'node.outbox.isWriting && now - node.stalledAt > 10',
    does: "node.stalledAt = undefined; return node.become({ kind: 'follower' });",
  },
  {
    name: 'a leader whose disk was full never counts its own log again',
    report: ['quorum-is-ready'],
    design: 'paper',
    lines: `${LED}; disk 0 full for 10; client 1 sends a to 0; tick 30; disk 2 full; client 1 sends b to 0; tick 150`,
    sound: [NOTES_STALLS],
    at: ['leader.ts', 'if (isCommitQuorum(node, leader, (other)'],
    when: 'node.stalledAt && !isCommitQuorum(node, leader, (one) => one !== node.id && matchOf(one) >= index)',
    does: 'continue;',
  },
  {
    name: 'a leader that has survived a storage error confirms no read until its next write',
    report: ['unanswered-read'],
    design: 'paper',
    lines: `${LED}; disk 0 fails next write; client 1 sends a to 0; tick 60; client 2 reads x from 0; tick 150; client 3 sends b to 0; tick 10`,
    sound: [
      ...declares("'write-errors', 'start-errors',"),
      insert(INPUT, "node.fails ||= input.call === 'failStorage';"),
      insert(
        COMMAND,
        `if (node.fails) node.outbox.open.raised = [{ access: 'write' }];
        node.hasRetried = node.fails;
        node.fails = false;`,
      ),
    ],
    at: ['leader.ts', 'reads.delete(request);'],
    when: 'node.hasRetried',
    does: 'return;',
  },
  {
    name: 'a read waits for an idle applier, which steady commands never allow',
    report: ['unanswered-read'],
    design: 'paper',
    lines: `${LED}; apply on 0 lags 3; after 10 ticks: client 1 reads x from 0; ${commands(60, 2)}`,
    sound: [insert(['apply.ts', 'node.applied = upTo;'], 'node.handedOutAt = node.now;')],
    at: ['leader.ts', 'reads.delete(request);'],
    when: 'node.now - node.handedOutAt <= 3',
    does: 'return;',
  },
  {
    name: 'after a pause of its ticker, heartbeats no longer reset the timer of a follower',
    report: ['times-out-early'],
    design: 'paper',
    lines: `${LED}; pause goroutines at "ticker" on 1 for 8; tick 80`,
    sound: [
      ...declares('', "places: [{ name: 'ticker', where: 'inputs.ts:37' }],"),
      insert(
        INPUT,
        `if (input.call === 'pause') {
          node.waits = input.goroutines !== 'none';
          outbox.open.paused = [{ place: 'ticker', where: 'inputs.ts:37', waits: node.waits }];
        }`,
      ),
      insert(
        ['inputs.ts', "if (node.role.kind === 'leader') tickLeader"],
        'if (node.waits) return;',
      ),
    ],
    at: ['follower.ts', 'node.heardAt = node.timerStartedAt'],
    when: 'node.waits === false',
    does: 'node.heardAt = node.now; return;',
  },
  {
    name: 'a follower takes new entries while its shutdown waits for an idle disk',
    report: ['passed', 'shutdown-hangs'],
    design: 'paper',
    lines: `${LED}; disk 1 slow 6; keep 4 clients busy for 200; tick 20; shut down 1 cleanly; tick 10`,
    sound: [
      ...declares("'shutdown',"),
      insert(
        INPUT,
        `node.isClosing ||= input.call === 'shutdown';
        if (node.isClosing && input.call !== 'written') input = { call: 'nothing' };`,
      ),
      insert(
        ANSWER,
        'if (node.isClosing && !outbox.isWriting) outbox.open.shutDown = { open: 0 };',
      ),
    ],
    at: ['server.ts', 'if (node.isClosing && input.call'],
    when: "node.isClosing && input.call === 'step' && outbox.isWriting",
    does: 'this.carryOut(input);',
  },
  {
    name: 'a leader never again sends entries to a peer whose response was once slow',
    report: ['flood'],
    design: 'paper',
    lines: `${LED}; delay 14 on 2 -> 0 for 30; tick 60; set network.latency to 3; client 1 sends a to 0; tick 40`,
    sound: [
      insert(
        ['replication.ts', 'peer.heardAt = node.now;'],
        'peer.isSlow ||= node.now - peer.heardAt > 10;',
      ),
    ],
    at: [
      'replication.ts',
      "node.sendEarly(peer.id, { kind: 'append-request', serial, previous, entries, ",
    ],
    when: 'peer.isSlow && entries.length > 0',
    does: "return node.sendEarly(peer.id, { kind: 'append-request', serial, previous, entries: [], commit });",
  },
  {
    name: 'a follower whose disk was once slow ignores TimeoutNow',
    report: ['transfer-fails'],
    design: 'paper',
    lines: `${LED}; disk 1 slow 9 for 4; client 1 sends a to 0; tick 8; transfer leadership to 1; tick 60`,
    sound: [NOTES_STALLS],
    at: ['inputs.ts', 'if (isCurrent) campaign(node, true);'],
    when: 'node.stalledAt',
    does: 'return;',
  },
];
