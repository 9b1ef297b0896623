// Common bugs of hand-written Rafts. In the Go servers, the name turns a bug on: search for it in
// fixtures/go-servers/habits. In the small designs, edits plant it.

import type { Edit } from '../../designs/edited.ts';
import type { Switch } from '../../designs/raft/index.ts';
import type { Habit } from '../../go-servers/habits.ts';

export interface CommonBug {
  readonly name: string;
  /** The files of the suite that are meant for it, without `.raft`. They are tried first. */
  readonly tests: readonly string[];
  /** Whether a Go server can have it. Default: every server can. */
  readonly fitsServer?: (has: (habit: Habit) => boolean) => boolean;
  /** With this habit, a goroutine must be late. fixtures/go-servers/pauses has a test by the bug's name. */
  readonly pausesWith?: Habit;
  /** A rule that is meant for the bug, and by design only warns. */
  readonly warning?: string;
  /** Without edits, the bug is in what the designs leave to the simulator, such as files and the store. */
  readonly edits?: readonly Edit[];
  /** Whether a design can have it. Default: every design can. */
  readonly fitsDesign?: (has: (one: Switch) => boolean) => boolean;
}

const ELECTIONS: readonly CommonBug[] = [
  {
    name: 'votes-twice',
    tests: ['elections/one-vote-per-term'],
    edits: [['election.ts', '(vote === NOBODY || vote === from)', 'vote !== node.id']],
  },
  {
    name: 'append-clears-vote',
    tests: ['elections/vote-outlasts-the-election', 'elections/candidate-follows-the-winner'],
    edits: [
      [
        'follower.ts',
        "if (node.role.kind !== 'follower')",
        "if (node.hard.vote >= 0) node.save({ vote: -1 }); if (node.role.kind !== 'follower')",
      ],
    ],
  },
  {
    name: 'longer-log-wins',
    tests: ['elections/last-term-beats-length'],
    edits: [['election.ts', 'last.term > own.term || (last.term === own.term && ', '(']],
  },
  {
    name: 'old-vote-counts',
    tests: ['elections/late-votes-do-not-count', 'elections/answers-of-an-earlier-campaign'],
    edits: [
      ['election.ts', ' || vote.serial !== node.serial', ''],
      ['election.ts', ' && vote.term === node.term', ''],
    ],
  },
  {
    name: 'half-is-a-majority',
    tests: ['elections/half-is-no-majority', 'commit/half-is-not-a-majority'],
    edits: [['members.ts', '.length > ids.length', '.length >= ids.length']],
  },
  {
    name: 'later-term-restarts-timer',
    tests: ['elections/later-terms-restart-no-timer'],
    warning: 'rejection-restarts-timer',
    // With pre-vote, a node that cannot win begins no term.
    fitsDesign: (has) => !has('always-pre-vote'),
    edits: [['node.ts', "if (hasChanged || role.kind !== 'follower') ", '']],
  },
  {
    name: 'term-of-reply-ignored',
    tests: [
      'elections/old-leader-hears-only-answers',
      'elections/rejections-of-a-later-term',
      'elections/terms-far-apart',
    ],
    edits: [['inputs.ts', 'return isMember(members, message.from);', 'return false;']],
  },
  {
    name: 'deposed-leader-has-no-timer',
    tests: [
      'elections/deposed-leader-campaigns-again',
      'snapshots/outlives-its-term',
      'learners/never-count-for-commits',
    ],
    edits: [
      [
        'inputs.ts',
        "node.become({ kind: 'follower' });",
        `const led = node.role.kind === 'leader';
        node.become({ kind: 'follower' });
        if (led && message.kind.endsWith('response')) node.timerStartedAt = Infinity;`,
      ],
    ],
  },
  {
    name: 'deposed-leader-retries',
    tests: ['elections/old-leader-hears-only-answers', 'elections/rejections-of-a-later-term'],
  },
  {
    name: 'old-leader-followed',
    tests: ['replication/append-of-an-old-leader', 'elections/old-heartbeats-are-ignored'],
    edits: [['inputs.ts', 'if (!isCurrent) return refuse(node, { ...message, serial: 0 });', '']],
  },
];

const REPLICATION: readonly CommonBug[] = [
  {
    name: 'previous-term-unchecked',
    tests: [
      'replication/figure-7-from-given-logs',
      'replication/figure-7',
      'replication/extra-tail-is-replaced',
      'replication/hints-skip-terms',
    ],
    edits: [['follower.ts', 'log.holds(previous)', 'previous.index <= log.last.index']],
  },
  {
    name: 'append-always-truncates',
    tests: [
      'replication/late-append-before-the-commit',
      'replication/late-append-deletes-nothing',
      'replication/overlapping-appends',
      'commit/stale-entry-behind-a-batch',
      'clients/several-clients',
      'network/reordering',
    ],
    edits: [
      ['follower.ts', '!log.holds(entry)', '(!log.holds(entry) || entry.index > node.commit)'],
    ],
  },
  {
    name: 'commits-beyond-request',
    tests: [
      'commit/only-matching-entries',
      'commit/stale-entry-behind-a-batch',
      'commit/stale-entry-behind-a-heartbeat',
    ],
    // A request must match and end before the first conflict. Without batches it ends with the
    // leader's log, and without hints the first one that matches begins with the conflict.
    fitsServer: (has) => has('batches') && !has('steps-back'),
    fitsDesign: (has) => (has('batch-1') || has('batch-8') || has('batch-64')) && !has('no-hints'),
    edits: [['follower.ts', 'request.commit, index)', 'request.commit, log.last.index)']],
  },
  {
    name: 'commits-older-term',
    tests: [
      'commit/figure-8',
      'commit/figure-8-with-a-backlog',
      'commit/older-entry-on-the-followers',
      'commit/stale-entry-behind-a-batch',
    ],
    // Without batches, each request of a server has the leader's no-op.
    fitsServer: (has) => has('batches'),
    edits: [['leader.ts', ' || log.termAt(index) !== node.term', '']],
  },
  {
    name: 'old-acknowledgement-counts',
    tests: ['commit/open-calls-of-an-earlier-term', 'commit/answers-of-an-earlier-term'],
    edits: [
      ['inputs.ts', "isCurrent && node.role.kind === 'leader'", "node.role.kind === 'leader'"],
      ['replication.ts', ' || serial <= peer.since', ''],
    ],
    // With `rpc`, a response belongs to its call.
    fitsDesign: (has) => !has('rpc'),
  },
  {
    name: 'acknowledges-whole-log',
    tests: [
      'commit/acknowledgement-on-an-open-connection',
      'commit/acknowledgement-covers-its-request',
      'commit/answers-of-an-earlier-term',
    ],
    edits: [
      [
        'replication.ts',
        'else acknowledge(peer, response.index)',
        'else acknowledge(peer, node.log.last.index)',
      ],
    ],
  },
  {
    name: 'match-index-outlasts-term',
    tests: [
      'commit/progress-of-an-earlier-term',
      'commit/counts-start-again',
      'commit/answers-of-an-earlier-term',
    ],
    edits: [
      [
        'node.ts',
        'this.role = role;',
        "if (this.role.kind === 'leader') this.former = this.role.peers; this.role = role;",
      ],
      ['replication.ts', '{ serial, now }: Node', '{ serial, now, former }: Node'],
      ['replication.ts', 'match: 0,', 'match: former?.get(id)?.match ?? 0,'],
    ],
  },
  {
    name: 'next-index-falls-to-match-index',
    tests: [
      'replication/rejections-pile-up',
      'replication/late-rejections',
      'replication/more-rejections-than-entries',
    ],
    fitsServer: (has) => has('steps-back'),
  },
];

const STORAGE: readonly CommonBug[] = [
  {
    name: 'vote-not-saved',
    tests: ['persistence/vote-survives-a-crash'],
    edits: [
      ['election.ts', 'node.save({ vote: from })', 'node.hard = { ...node.hard, vote: from }'],
    ],
  },
  {
    name: 'candidacy-not-saved',
    tests: ['persistence/term-is-written-before-it-is-claimed'],
    edits: [
      [
        'election.ts',
        'node.enterTerm(nextTerm(node), isSeparate ? NOBODY : node.id);',
        'node.hard = { ...node.hard, term: nextTerm(node), vote: node.id }; node.outbox.durable = { ...node.outbox.durable, term: node.term };',
      ],
    ],
  },
  {
    name: 'replacement-not-saved',
    tests: ['replication/extra-tail-is-replaced', 'replication/figure-7'],
    edits: [
      ['follower.ts', 'node.outbox.forgetAfter(index - 1);', 'return node.log.append(entries);'],
    ],
  },
  {
    name: 'acknowledges-unsaved-entries',
    tests: ['persistence/crash-between-write-and-sync', 'persistence/unsynced-tail-is-lost'],
    fitsServer: (has) => has('saves-by-goroutine'),
    pausesWith: 'saves-by-goroutine',
    edits: [['follower.ts', 'node.send(from, { index,', 'node.sendEarly(from, { index,']],
    fitsDesign: (has) => !has('blocking'),
  },
  {
    name: 'leader-counts-unsaved-entry',
    tests: ['persistence/leader-needs-its-own-disk'],
    fitsServer: (has) => has('saves-by-goroutine'),
    pausesWith: 'saves-by-goroutine',
    edits: [['leader.ts', '? outbox.durable.index', '? log.last.index']],
    fitsDesign: (has) => !has('blocking'),
  },
  { name: 'file-not-synced', tests: ['persistence/crash-between-write-and-sync'] },
  { name: 'write-errors-ignored', tests: ['storage/failed-write-is-not-acknowledged'] },
  { name: 'removes-before-rename', tests: ['clients/deletes-last'] },
];

const SNAPSHOTS: readonly CommonBug[] = [
  {
    name: 'late-snapshot-rewinds-store',
    tests: [
      'snapshots/late-whatever-its-name',
      'snapshots/overtaken-by-its-entries',
      'snapshots/second-copy-comes-late',
      'snapshots/older-one-undoes-nothing',
      'snapshots/ahead-of-the-snapshot',
      'snapshots/every-copy-comes-late',
    ],
    edits: [
      [
        'follower.ts',
        'snapshot.index > node.commit',
        'snapshot.index > (node.snapshot?.index ?? 0)',
      ],
      ['follower.ts', "if (keepsLog && !node.on.has('keeps-log')) return;", ''],
      [
        'follower.ts',
        'node.commit = snapshot.index;',
        'node.commit = Math.max(commit, snapshot.index);',
      ],
    ],
  },
  {
    name: 'snapshot-keeps-conflicting-entries',
    tests: ['snapshots/conflicting-suffix-goes', 'snapshots/stale-entries-behind-it'],
    edits: [
      ['follower.ts', 'node.log.holds(snapshot)', 'node.log.last.index > snapshot.index'],
      [
        'follower.ts',
        "if (keepsLog && !node.on.has('keeps-log')) return;",
        'if (node.log.holds(snapshot)) return;',
      ],
    ],
  },
  { name: 'installed-snapshot-not-saved', tests: ['snapshots/right-after-installing'] },
  { name: 'snapshot-merged-into-store', tests: ['clients/deletes-last'] },
  { name: 'snapshot-restored-later', tests: ['snapshots/restored-by-a-late-goroutine'] },
  {
    name: 'snapshot-claims-commit-index',
    tests: [
      'reads/timer-applies-late',
      'snapshots/only-what-is-applied',
      'snapshots/follower-compacts-first',
    ],
    fitsServer: (has) => has('applies-by-timer') || has('applies-by-goroutine'),
    pausesWith: 'applies-by-goroutine',
  },
  {
    name: 'later-chunks-dropped',
    tests: ['snapshots/large-snapshot'],
    fitsServer: (has) => has('sends-chunks'),
  },
];

const CLIENTS: readonly CommonBug[] = [
  { name: 'confirms-by-index', tests: ['clients/leads-again', 'clients/majority-down-then-lost'] },
  { name: 'confirms-by-value', tests: ['clients/repeated-values'] },
  {
    name: 'forwarded-failure-confirmed',
    tests: [
      'clients/follower-of-a-former-leader',
      'clients/leader-partitioned',
      'snapshots/second-one-during-the-write',
    ],
    fitsServer: (has) => has('forwards'),
  },
  { name: 'reads-newest-in-log', tests: ['reads/write-that-is-lost'] },
  {
    name: 'reads-without-quorum',
    tests: ['reads/partitioned-leader'],
    edits: [['leader.ts', 'if (!hasMajority(node.members, confirms)) return;', '']],
  },
  {
    name: 'reads-before-first-commit',
    tests: [
      'reads/waits-for-the-first-commit',
      'reads/new-leader-commits-first',
      'reads/rejections-before-the-first-commit',
      'reads/first-commit-comes-late',
    ],
    fitsServer: (has) => has('read-index'),
    edits: [['leader.ts', 'node.commit < firstIndex', 'false']],
  },
  {
    name: 'old-reply-confirms-read',
    tests: [
      'reads/late-confirmation-of-an-earlier-read',
      'reads/second-read-needs-its-own-round',
      'reads/delayed-confirmation',
      'reads/an-answer-from-an-older-term-confirms-nothing',
    ],
    fitsServer: (has) => has('read-index'),
    edits: [['replication.ts', 'Math.max(peer.answered, serial)', '++node.serial']],
  },
  {
    name: 'applied-means-committed',
    tests: [
      'reads/timer-applies-late',
      'reads/read-waits-for-the-state-machine',
      'reads/through-the-leader',
      'reads/rejections-before-the-first-commit',
    ],
    fitsServer: (has) => has('applies-by-timer') || has('applies-by-goroutine'),
    pausesWith: 'applies-by-goroutine',
  },
];

export const COMMON_BUGS = [...ELECTIONS, ...REPLICATION, ...STORAGE, ...SNAPSHOTS, ...CLIENTS];
