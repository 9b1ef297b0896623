import type { Labels } from './label.ts';

export const MICRORAFT: Labels = {
  'A node that has removed itself counts its own vote': {
    found: 'suite or fuzz',
    status: 'unreported',
    report: 'removed-node-counts-its-vote',
  },
  "Pre-vote deadlocks because a rejection's higher term is ignored": {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A new leader serves lease reads before its first commit': {
    found: 'suite or fuzz',
    status: 'unreported',
    exempt: ['by design', '`LEADER_LEASE` does not promise linearizability.'],
  },
  'Non-voters keep a deposed leader from stepping down': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A lease survives a leadership transfer or delayed responses': {
    found: 'suite or fuzz',
    status: 'unreported',
    exempt: ['by design', '`LEADER_LEASE` does not promise linearizability.'],
  },
  "Granting a vote does not delay the voter's own election": {
    found: 'suite or fuzz',
    status: 'unreported',
    shownBy: ['voters-depose-a-new-leader.raft', 'stall'],
  },
  'A second snapshot can stop replication to a follower': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A snapshot transfer never completes over a slow link': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  "New leaders' no-op entries can fill the log permanently": {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A follower persists a snapshot before it truncates conflicting entries': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'Learners and new nodes send pre-vote requests at startup': {
    found: 'suite or fuzz',
    status: 'unreported',
    exempt: ['by design', 'Every node starts in this way, and no election follows.'],
  },
  'Pre-vote does not always protect a healthy leader': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A follower drops a leader that is not in its committed configuration': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  "A repeated chunk request does not count towards the leader's quorum check": {
    found: 'fuzz',
    status: 'unreported',
  },
  'An AppendEntries batch exceeds its limit by one entry': { found: 'suite', status: 'unreported' },
  'Half of the voters can commit a write that the other half overwrites': {
    found: 'fuzz',
    status: 'unreported',
    report: 'half-quorum-loses-write',
  },
  'A leader that removes itself from two voters can block elections': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A follower can wait for a snapshot that its leader does not have': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A follower that loses its leader during a snapshot transfer never completes it': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A leader accepts a membership change during a leadership transfer': {
    found: 'fuzz',
    status: 'unreported',
    shownBy: ['change-during-a-transfer.raft'],
  },
  'A follower that fails to load a snapshot stops applying entries': {
    found: 'reading',
    status: 'unreported',
    exempt: ['out of reach', '`StateMachine` documents no way for a snapshot to fail.'],
    shownBy: ['failed-snapshot-load.raft'],
  },
  'A failed snapshot leaves committed entries unapplied': {
    found: 'reading',
    status: 'unreported',
    exempt: ['out of reach', '`StateMachine` documents no way for a snapshot to fail.'],
    shownBy: ['failed-snapshot-save.raft'],
  },
  'A node that crashes while a snapshot promotes it cannot restart': {
    found: 'fuzz',
    status: 'unreported',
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
      'The host must choose `commitCountToTakeSnapshot` to fit its load and state.',
    ],
  },
};
