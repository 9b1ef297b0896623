// What students get wrong or have not written yet, as edits of the Raft in fixtures/lab.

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
  ...LOCKING_HABITS,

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
