// Locking bugs, as edits of the Raft in fixtures/lab. Each acts on something that it read under an earlier lock, or
// relies on the order of goroutines. None is a data race, and none shows unless a goroutine is late.

import type { Edit } from './changes.ts';

const LOCK = '\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n';

/** Lets go of the lock for a moment, before the line that begins with a text. */
function gapBefore(file: string, text: string): Edit {
  const indent = /^\t*/.exec(text)?.[0] ?? '';
  return [file, `\n${text}`, `\n${indent}rf.mu.Unlock()\n${indent}rf.mu.Lock()\n${text}`];
}

export const LOCKING_BUGS = {
  // A check and its action under two locks.
  'start-checks-early': [
    [
      'raft.go',
      `${LOCK}\tif rf.role != leader {\n\t\treturn -1, rf.currentTerm, false\n\t}\n`,
      `\tif term, isLeader := rf.GetState(); !isLeader {\n\t\treturn -1, term, false\n\t}\n${LOCK}`,
    ],
  ],
  'vote-checked-early': [gapBefore('election.go', '\t\trf.votedFor, reply.VoteGranted =')],
  'leads-after-counting': [gapBefore('election.go', '\t\trf.lead()')],
  'append-checks-term-early': [gapBefore('replication.go', '\tif args.PrevLogIndex < rf.base {')],
  'snapshot-checked-early': [
    [
      'snapshot.go',
      '\tif index > rf.base {\n\t\trf.compact(index, rf.termAt(index), snapshot)',
      '\tif index > rf.base {\n\t\tterm := rf.termAt(index)\n\t\trf.mu.Unlock()\n\t\trf.mu.Lock()\n\t\trf.compact(index, term, snapshot)',
    ],
  ],

  // A late goroutine reads newer state.
  'replicates-in-later-term': [
    [
      'replication.go',
      /(?<=continue\n\t\t}\n)([^]*?)\t}\n}\n/,
      `\t\tgo rf.replicate(peer)\n\t}\n}\n\nfunc (rf *Raft) replicate(peer int) {\n${LOCK}$1}\n`,
    ],
  ],
  'steps-down-in-goroutine': [
    [
      'replication.go',
      '\trf.see(reply.Term)\n',
      `\tif reply.Term > rf.currentTerm {\n\t\trf.role = follower\n\t\tgo rf.follow(reply.Term)\n\t}\n`,
    ],
    [
      'replication.go',
      'rf.currentTerm != args.Term {',
      'rf.currentTerm != args.Term || rf.role != leader {',
    ],
    [
      'replication.go',
      '&& rf.currentTerm == term {',
      '&& rf.currentTerm == term && rf.role == leader {',
    ],
    [
      'replication.go',
      /$/,
      `\nfunc (rf *Raft) follow(term int) {\n${LOCK}\trf.currentTerm, rf.votedFor, rf.role = term, nobody, follower\n\trf.persist()\n}\n`,
    ],
  ],

  // The order on applyCh.
  'applies-in-goroutines': [
    [
      'raft.go',
      '\t\trf.mu.Unlock()\n\t\trf.applyCh <- message\n\t\trf.mu.Lock()\n',
      '\t\trf.mu.Unlock()\n\t\tgo func() { rf.applyCh <- message }()\n\t\ttime.Sleep(time.Millisecond)\n\t\trf.mu.Lock()\n',
    ],
  ],
  'snapshot-overtakes-command': [
    ['snapshot.go', 'rf.received = &raftapi', 'message := raftapi'],
    [
      'snapshot.go',
      '\trf.canApply.Signal()\n',
      '\trf.mu.Unlock()\n\trf.applyCh <- message\n\trf.mu.Lock()\n',
    ],
  ],

  // A value from before the gap is written back.
  'last-applied-goes-back': [
    [
      'raft.go',
      '\t\t\trf.lastApplied++\n\t\t\tcommand := rf.log[rf.lastApplied-rf.base].Command\n',
      '\t\t\tindex := rf.lastApplied + 1\n\t\t\tcommand := rf.log[index-rf.base].Command\n',
    ],
    ['raft.go', 'CommandIndex: rf.lastApplied}', 'CommandIndex: index}'],
    [
      'raft.go',
      '\t\trf.applyCh <- message\n\t\trf.mu.Lock()\n',
      '\t\trf.applyCh <- message\n\t\trf.mu.Lock()\n\t\tif message.CommandValid {\n\t\t\trf.lastApplied = message.CommandIndex\n\t\t}\n',
    ],
  ],
  'saves-after-unlock': [
    [
      'raft.go',
      'func (rf *Raft) persist() {\n',
      'func (rf *Raft) persist() {\n\trf.persister.Save(rf.encode(), rf.snapshot)\n}\n\nfunc (rf *Raft) encode() []byte {\n',
    ],
    ['raft.go', '\trf.persister.Save(state.Bytes(), rf.snapshot)\n', '\treturn state.Bytes()\n'],
    [
      'snapshot.go',
      '\t\trf.compact(index, rf.termAt(index), snapshot)\n',
      '\t\trf.compact(index, rf.termAt(index), snapshot)\n\t\tstate := rf.encode()\n\t\trf.mu.Unlock()\n\t\trf.persister.Save(state, snapshot)\n\t\trf.mu.Lock()\n',
    ],
  ],

  // An index from before the gap is used after a snapshot.
  'index-outlives-snapshot': [
    gapBefore('replication.go', '\t\t\tentries := append('),
    [
      'replication.go',
      '\t\t\tentries := append(',
      '\t\t\tif rf.role != leader {\n\t\t\t\treturn\n\t\t\t}\n\t\t\tentries := append(',
    ],
  ],
} as const satisfies Record<string, readonly Edit[]>;
