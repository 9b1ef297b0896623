// A correct variant in which each field has its own lock. A pause shows each half of an update.

import type { Variant } from './variants.ts';

const EDITS: readonly (readonly [old: string, replacement: string])[] = [
  ['mu      sync.Mutex', 'mu turn; locks fieldLocks'],
  ['&Raft{id: id,', '$& mu: make(turn, 1),'],
  [
    'r.role, r.Term, r.Vote = "candidate", r.Term+1, r.id',
    'r.setRole("candidate"); r.setVote(r.id); r.setTerm(r.Term + 1)',
  ],
  ['r.role, r.next, r.match = "leader", ', 'r.setRole("leader"); r.next, r.match = '],
  ['r.Vote = request.CandidateID', 'r.setVote(request.CandidateID)'],
  [
    'r.Log = append(r.Log[:index-r.SnapshotIndex], request.Entries[i:]...)',
    'r.setLog(r.Log[:index-r.SnapshotIndex]); r.setLog(append(r.Log, request.Entries[i:]...))',
  ],
  [
    'r.Log, r.SnapshotIndex, r.Snapshot = []Entry{{Term: request.LastIncludedTerm}}, request.LastIncludedIndex, request.Data',
    'r.setSnapshot(request.LastIncludedIndex, request.Data); r.setLog([]Entry{{Term: request.LastIncludedTerm}})',
  ],
  ['r.role = "follower"', 'r.setRole("follower")'],
  [
    'propose(entry Entry) error {',
    '$& if r.getRole() != "leader" { return errors.New("not the leader") }',
  ],
  ['r.Log = append(r.Log, entry)', 'r.setLog(append(r.Log, entry))'],
  ['r.commit++', 'r.setCommit(r.commit + 1)'],
  ['r.store[entry.Key] = entry.Value', 'r.changeStore(func() { $& })'],
  ['delete(r.store, entry.Key)', 'r.changeStore(func() { $& })'],
  [
    'r.Log, r.SnapshotIndex, r.Snapshot = r.Log[r.commit-r.SnapshotIndex:], r.commit, maps.Clone(r.store)',
    'r.setLog(r.Log[r.commit-r.SnapshotIndex:]); r.setSnapshot(r.commit, maps.Clone(r.store))',
  ],
  ['r.commit, r.store = r.SnapshotIndex, ', 'r.setCommit(r.SnapshotIndex); r.store = '],
  ['maps.Copy(r.store, r.Snapshot)', 'r.changeStore(func() { $& })'],
  ['if !r.peers[to].call(', 'if r.getTerm() != term || !r.peers[to].call('],
  [
    'r.role, r.Term, r.Vote = "follower", term, nobody',
    'r.setTerm(term); r.setVote(nobody); r.setRole("follower")',
  ],
];

export const FIELD_LOCKS: Variant = {
  files: { 'server/locks.go': 'field-locks.go' },
  edits: EDITS.map(([old, replacement]) => ['raft.go', old, replacement]),
};
