// Locking bugs that a model wrote before it had seen the search or locking-bugs.ts.

import type { Edit } from './changes.ts';

export const BLIND_LOCKING_BUGS = {
  'vote-checked-then-given': [
    [
      'election.go',
      '\tif args.Term == rf.currentTerm && isFree && isUpToDate {\n',
      '\tif args.Term == rf.currentTerm && isFree && isUpToDate {\n\t\trf.mu.Unlock()\n\t\tDPrintf("S%d is about to vote", rf.me)\n\t\trf.mu.Lock()\n',
    ],
  ],
  'leads-in-a-goroutine': [
    [
      'election.go',
      '*votes > len(rf.peers)/2 {\n\t\trf.lead()\n\t}\n}\n',
      '*votes == len(rf.peers)/2+1 {\n\t\tgo rf.becomeLeader()\n\t}\n}\n\nfunc (rf *Raft) becomeLeader() {\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif rf.role == candidate {\n\t\trf.lead()\n\t}\n}\n',
    ],
  ],
  'log-checked-then-cut': [
    [
      'replication.go',
      '\tfor offset, entry := range args.Entries {\n',
      '\trf.mu.Unlock()\n\tDPrintf("S%d accepts %d entries", rf.me, len(args.Entries))\n\trf.mu.Lock()\n\tif args.PrevLogIndex < rf.base || args.PrevLogIndex > rf.lastIndex() {\n\t\treturn\n\t}\n\tfor offset, entry := range args.Entries {\n',
    ],
  ],
  'saves-without-the-lock': [
    [
      'raft.go',
      '\trf.persist()\n\tDPrintf("S%d starts %v at index %d", rf.me, command, rf.lastIndex())\n\trf.broadcast()\n\treturn rf.lastIndex(), rf.currentTerm, true\n',
      '\tindex, term, state, snapshot := rf.lastIndex(), rf.currentTerm, rf.encode(), rf.snapshot\n\trf.mu.Unlock()\n\trf.persister.Save(state, snapshot)\n\trf.mu.Lock()\n\tif rf.currentTerm == term {\n\t\trf.broadcast()\n\t}\n\treturn index, term, true\n',
    ],
    [
      'raft.go',
      'func (rf *Raft) persist() {\n',
      'func (rf *Raft) persist() {\n\trf.persister.Save(rf.encode(), rf.snapshot)\n}\n\nfunc (rf *Raft) encode() []byte {\n',
    ],
    ['raft.go', 'rf.persister.Save(state.Bytes(), rf.snapshot)', 'return state.Bytes()'],
  ],
  'reply-checked-by-getstate': [
    [
      'replication.go',
      '\tdefer rf.mu.Unlock()\n\trf.see(reply.Term)\n\tif rf.currentTerm != args.Term {\n\t\treturn\n\t}\n',
      '\trf.see(reply.Term)\n\trf.mu.Unlock()\n\tif term, isLeader := rf.GetState(); term != args.Term || !isLeader {\n\t\treturn\n\t}\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n',
    ],
  ],
  'snapshot-checked-then-cut': [
    [
      'snapshot.go',
      '\tdefer rf.mu.Unlock()\n\tif index > rf.base {\n\t\trf.compact(index, rf.termAt(index), snapshot)\n\t}\n',
      '\tif index <= rf.base {\n\t\trf.mu.Unlock()\n\t\treturn\n\t}\n\tterm := rf.termAt(index)\n\trf.mu.Unlock()\n\tdata := append([]byte(nil), snapshot...)\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\trf.compact(index, term, data)\n',
    ],
  ],
} as const satisfies Record<string, readonly Edit[]>;
