import type { Labels } from './label.ts';

export const RATIS: Labels = {
  'A leader that is elected in a joint configuration leaves it at once, and the cluster splits': {
    found: 'suite',
    status: 'unreported',
    report: 'joint-split-brain',
    shownBy: ['joint-split-brain.raft', 'lost write or divergence'],
  },
  'A leader counts the answer to a heartbeat as an acknowledgement': {
    found: 'suite',
    status: 'fixed',
  },
  'A heartbeat without a previous entry commits the first entry': {
    found: 'fuzz',
    status: 'unreported',
    shownBy: ['first-entry-committed.raft', 'stall'],
  },
  'A leader confirms reads only once for each commit index': {
    found: 'suite',
    status: 'unreported',
    report: 'repeated-read-is-stale',
  },
  'A leader that removes itself from a group of two confirms reads alone': {
    found: 'fuzz',
    status: 'unreported',
    report: 'leaving-leader-stale-read',
  },
  'A voter shuts down in the middle of a membership change': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A leader stops replicating to a follower that is just at the start of its log': {
    found: 'suite',
    status: 'fixed',
    shownBy: ['appender-ends.raft', 'stall'],
  },
  'A candidate ignores the vote of a node with an empty log': {
    found: 'suite',
    status: 'unreported',
    exempt: [
      'by design',
      'The rule protects against a disk that was formatted by accident, which looks like that of a member that has never run.',
    ],
  },
  'A node whose removal is not committed never campaigns': { found: 'fuzz', status: 'unreported' },
  'A follower keeps conflicting entries behind a snapshot that it installs': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A new voter cannot vote until a leader has told it that it has caught up': {
    found: 'suite',
    status: 'reported',
  },
  'Granting a pre-vote restarts the election timer': { found: 'suite', status: 'unreported' },
  'A sole voter that is adding a second one wins elections alone': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The old voter is in every quorum, so no other node can win or commit.'],
  },
  'A follower forgets the membership changes that replace its truncated entries': {
    found: 'fuzz',
    status: 'unreported',
    report: 'forgotten-change',
    shownBy: ['forgotten-change-splits-the-cluster.raft', 'lost write or divergence'],
  },
  'A follower acknowledges entries after it has voted in a later term': {
    found: 'fuzz',
    status: 'unreported',
    report: 'append-after-a-vote',
    shownBy: ['append-after-a-vote-loses-a-write.raft', 'lost write or divergence'],
  },
  'A voter rejects a candidate whose addition it has missed': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A pending read is never answered when the leader becomes the sole voter': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', "The library's client gives up after its timeout, and a retry succeeds."],
  },
  'A candidate that fails to store its vote never campaigns again': {
    found: 'reading',
    status: 'unreported',
  },
  'A follower uses a term that it failed to store': { found: 'reading', status: 'unreported' },
  'A follower closes itself after a snapshot that ends inside its log': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A follower that crashes while it installs a snapshot cannot append after its restart': {
    found: 'fuzz',
    status: 'reported',
  },
  'A sole voter serves reads before it has committed an entry of its term': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A follower cannot start if it crashed while a snapshot replaced its configuration': {
    found: 'fuzz',
    status: 'unreported',
  },
  'The last voter can be removed': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The host asks for a cluster without voters.'],
  },
  'A node adopts the configuration of a snapshot that it rejects': {
    found: 'fuzz',
    status: 'unreported',
    report: 'rejected-snapshot',
    shownBy: ['rejected-snapshot-splits-the-cluster.raft', 'lost write or divergence'],
  },
  'A follower closes itself after a snapshot that drops its queued log tasks': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A node never catches up if the leader compacts during each transfer': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The host asks for a purge up to each snapshot.'],
  },
  'A snapshot brings a configuration that lies beyond its end': {
    found: 'fuzz',
    status: 'unreported',
    exempt: [
      'counted elsewhere',
      'The receiver adopts the configuration of any InstallSnapshot, as it does of one that it rejects.',
    ],
  },
  'A crash during snapshot installation can restore an old configuration': {
    found: 'fuzz',
    status: 'unreported',
  },
};
