// What students get wrong or have not written yet, as edits of the Raft in fixtures/lab.

import { BLIND_LOCKING_BUGS } from './blind-locking-bugs.ts';
import { LOCKING_HABITS } from './locking-habits.ts';
import { LOCKING_BUGS } from './locking-bugs.ts';

/** A file of the Raft, what to find in it, and what to put there. */
export type Edit = readonly [file: string, from: string | RegExp, to: string];

export type Change = keyof typeof CHANGES;

/** Replaces the body of a function. */
function body(file: string, name: string, text = ''): Edit {
  return [file, new RegExp(`^(func (?:\\S+ \\S+ )?${name}\\(.*\\n)[^]*?^}`, 'm'), `$1${text}}`];
}

const WITHOUT_D = [body('snapshot.go', 'Snapshot')];
const WITHOUT_C = [
  ...WITHOUT_D,
  body('raft.go', 'persist'),
  body('raft.go', 'readPersist'),
  ['raft.go', '\t"bytes"\n', ''],
  ['raft.go', '\t"6.5840/labgob"\n', ''],
] as const;
const WITHOUT_B = [...WITHOUT_C, body('raft.go', 'Start', '\treturn -1, -1, true\n')];

export const CHANGES = {
  'snapshot-keeps-tail': [['snapshot.go', ' && rf.termAt(index) == term {', ' {']],
  'snapshot-ahead-rejects': [['replication.go', '\t\treply.RetryFrom = rf.base + 1\n', '']],
  'backs-up-for-ever': [['replication.go', 'for index > rf.base &&', 'for index > rf.base+1 &&']],
  'vote-not-saved': [['election.go', 'true\n\t\trf.persist()\n', 'true\n']],
  'term-not-saved': [['raft.go', 'follower\n\t\trf.persist()\n', 'follower\n']],
  'snapshot-lost': [['raft.go', '\trf.snapshot = persister.ReadSnapshot()\n', '']],
  'snapshot-goes-back': [
    ['snapshot.go', ' || args.LastIncludedIndex <= rf.commitIndex', ''],
    ['snapshot.go', 'index < rf.lastIndex() &&', 'index >= rf.base && index < rf.lastIndex() &&'],
  ],
  'old-term-committed': [['replication.go', ' && rf.termAt(index) == rf.currentTerm', '']],
  'candidate-stays': [['replication.go', '\trf.role = follower\n', '']],
  panic: [
    ['replication.go', 'PrevLogIndex > rf.lastIndex() {', 'PrevLogIndex > rf.lastIndex()+1 {'],
  ],
  deadlock: [['replication.go', /(?=\t\treply.RetryFrom = rf.lastIndex)/, '\t\trf.GetState()\n']],
  'busy-loop': [['raft.go', 'rf.canApply.Wait()', 'rf.mu.Unlock()\n\t\t\trf.mu.Lock()']],
  ...LOCKING_BUGS,
  ...BLIND_LOCKING_BUGS,
  ...LOCKING_HABITS,
  'truncates-always': [
    [
      'replication.go',
      /(?=\tfor offset, entry)/,
      '\trf.log = rf.log[:args.PrevLogIndex+1-rf.base]\n\trf.persist()\n',
    ],
  ],
  'truncates-after-entries': [
    [
      'replication.go',
      /(?=\treply.Success = true)/,
      '\trf.log = rf.log[:args.PrevLogIndex+len(args.Entries)+1-rf.base]\n\trf.persist()\n',
    ],
  ],
  'clears-vote': [
    [
      'replication.go',
      '\trf.role = follower\n',
      '\trf.role, rf.votedFor = follower, nobody\n\trf.persist()\n',
    ],
  ],
  'counts-stale-replies': [
    ['replication.go', 'if rf.currentTerm != args.Term {', 'if rf.role != leader {'],
  ],

  'make-hangs': [['raft.go', /(?=\tgo rf.ticker)/, '\trf.applier()\n']],
  'start-panics': [['raft.go', 'Entry{rf.currentTerm, command}', 'rf.log[len(rf.log)]']],
  'snapshot-panics': [
    ['snapshot.go', 'rf.termAt(index), snapshot', 'rf.log[len(rf.log)].Term, snapshot'],
  ],
  'snapshot-deadlocks': [['snapshot.go', /(?=\tif index > rf.base)/, '\trf.GetState()\n']],
  'snapshot-spins': [['snapshot.go', /(?=\tif index > rf.base)/, '\tfor index > rf.base {\n\t}\n']],
  'get-state-keeps-lock': [
    ['raft.go', /\tdefer rf.mu.Unlock\(\)\n(?=\treturn rf.currentTerm)/, ''],
  ],
  'kill-hangs': [['raft.go', /(?=\tatomic.StoreInt32)/, '\tmake(chan bool) <- true\n']],
  'persist-bytes-panics': [body('raft.go', 'PersistBytes', '\tpanic("to do")\n')],

  // These are correct.
  'votes-in-a-map': [
    ['raft.go', 'votedFor    int', 'ballots map[bool]int'],
    ['raft.go', 'applyCh: applyCh}', 'applyCh: applyCh, ballots: map[bool]int{}}'],
    ['raft.go', '&rf.votedFor', '&rf.ballots'],
    ['raft.go', '{rf.currentTerm, rf.votedFor', '{rf.currentTerm, rf.ballots'],
    ['raft.go', /rf\.votedFor/g, 'rf.ballots[true]'],
    ['election.go', /rf\.votedFor/g, 'rf.ballots[true]'],
  ],
  'sends-the-time': [
    [
      'raft.go',
      /(?=\tdeadline )/,
      '\tnewest map[int]int64 // when each candidate has sent its newest request\n',
    ],
    ['raft.go', /(?=\trf.canApply =)/, '\trf.newest = map[int]int64{}\n'],
    ['election.go', /(?<=LastLogTerm {2}int\n)/, '\tSentAt int64\n'],
    [
      'election.go',
      'rf.termAt(rf.lastIndex())}',
      'rf.termAt(rf.lastIndex()), time.Now().UnixNano()}',
    ],
    [
      'election.go',
      /(?=\trf.see\(args.Term\))/,
      '\tif args.SentAt < rf.newest[args.CandidateId] {\n\t\treturn\n\t}\n\trf.newest[args.CandidateId] = args.SentAt\n',
    ],
  ],
  'applier-polls': [
    [
      'raft.go',
      'rf.canApply.Wait()',
      'rf.mu.Unlock()\n\t\t\ttime.Sleep(50 * time.Millisecond)\n\t\t\trf.mu.Lock()',
    ],
  ],

  'only-a': WITHOUT_B,
  'only-a-b': WITHOUT_C,
  'only-a-b-c': WITHOUT_D,
  skeleton: [
    ...WITHOUT_B,
    body('raft.go', 'GetState', '\treturn 0, false\n'),
    body('election.go', 'RequestVote'),
    body('election.go', 'ticker', '\tfor !rf.killed() {\n\t\ttime.Sleep(time.Second)\n\t}\n'),
  ],

  'does-not-compile': [['election.go', 'votes := 1', 'votes := one']],
  'start-changed': [['raft.go', 'Start(command interface{})', 'Start(command string, _ bool)']],
} as const satisfies Record<string, readonly Edit[]>;
