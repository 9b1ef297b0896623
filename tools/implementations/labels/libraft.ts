import type { Labels } from './label.ts';

export const LIBRAFT: Labels = {
  'A follower acknowledges its whole log, whatever has matched': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A leader commits entries of earlier terms by counting copies': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A new leader changes the configuration before its first commit': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A sole voter leads without a new term': { found: 'not recorded', status: 'unreported' },
  'A follower crashes if a write completes while it knows no leader': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A follower crashes when it undoes a change after a compaction': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A follower with a snapshot crashes on entries from index 1': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A restarted node keeps a configuration that is then replaced': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A node that does not know that it is a voter rejects every vote': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A node does not campaign after its own uncommitted removal': {
    found: 'not recorded',
    status: 'reported',
  },
  "Pre-vote deadlocks because a rejection repeats the candidate's term": {
    found: 'not recorded',
    status: 'unreported',
  },
  'A snapshot stores an uncommitted configuration': {
    found: 'not recorded',
    status: 'fixed',
    shownBy: ['snapshot-with-later-members.raft'],
  },
  'A follower acknowledges a snapshot whose entries it is still writing': {
    found: 'not recorded',
    status: 'fixed',
  },
  'A leader gives a second vote to the target of its transfer': {
    found: 'not recorded',
    status: 'fixed',
    shownBy: ['second-vote-diverges.raft', 'lost write or divergence'],
  },
  'The last voter can be removed': {
    found: 'not recorded',
    status: 'unreported',
    exempt: ['by design', 'The host asks for a cluster without voters.'],
  },
  'A follower with a newer snapshot than its leader does not catch up': {
    found: 'suite',
    status: 'unreported',
  },
  'A leader reuses an index after a failed write': {
    found: 'reading',
    status: 'fixed',
    report: 'reused-index',
  },
  'A follower keeps the entries of a failed write': {
    found: 'reading',
    status: 'fixed',
    report: 'shifted-entries',
  },
  'A follower does not recover from a failed snapshot installation': {
    found: 'reading',
    status: 'unreported',
  },
  'The target of a transfer crashes if it cannot store its term': {
    found: 'reading',
    status: 'unreported',
  },
  'A node that campaigns during a write skips its membership changes': {
    found: 'fuzz',
    status: 'fixed',
    report: 'skipped-changes',
  },
  'A lost promotion can block a running majority': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The membership changes of the thesis have this stall too.'],
  },
  'A node never catches up if the leader compacts during each transfer': {
    found: 'suite or fuzz',
    status: 'unreported',
    exempt: [
      'by design',
      'The host must choose the number of trailing entries to fit its load and state.',
    ],
  },
};
