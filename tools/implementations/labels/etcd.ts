import type { Labels } from './label.ts';

export const ETCD: Labels = {
  'A membership change can leave a live majority without a leader': {
    found: 'suite or fuzz',
    status: 'reported',
  },
  'A pending read is dropped when the leader becomes the sole voter': {
    found: 'suite or fuzz',
    status: 'unreported',
    exempt: [
      'by design',
      "etcd's documentation leaves it to the host to retry a ReadIndex request.",
    ],
  },
  'A node with a higher term ignores a leader outside its configuration': {
    found: 'fuzz',
    status: 'unreported',
  },
  'Removing the last voter commits, and then panics': {
    found: 'not recorded',
    status: 'unreported',
    exempt: ['by design', 'The host asks for a cluster without voters.'],
  },
  "The leader's lease outlasts the followers' election timeout": {
    found: 'suite',
    status: 'reported',
  },
  'The leader keeps its lease after sending TimeoutNow': { found: 'suite', status: 'reported' },
  "A restarted follower votes during the leader's lease": { found: 'suite', status: 'unreported' },
  "`Campaign` makes a follower vote during the leader's lease": {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The node campaigns, as the documentation of the call says.'],
  },
  "A follower that learns of a higher term votes during the leader's lease": {
    found: 'reading',
    status: 'unreported',
  },
  'With asynchronous writes, a node can lead the same term twice': {
    found: 'not recorded',
    status: 'unreported',
    report: 'async-writes-diverge',
  },
  'A sole voter can serve a stale read after a restart': {
    found: 'suite or fuzz',
    status: 'reported',
  },
  'An idle cluster stays in a joint configuration after a failed transfer': {
    found: 'not recorded',
    status: 'unreported',
    exempt: [
      'by design',
      'A comment in `appliedTo` leaves the proposal to the next applied entry.',
    ],
  },
  'A crash between entries and the commit index lets an outdated configuration elect a leader': {
    found: 'reading',
    status: 'unreported',
    report: 'lost-commit-index',
  },
  'A new leader can wait for a voter that has been removed': {
    found: 'fuzz',
    status: 'unreported',
    exempt: [
      'by design',
      'A design in which a configuration takes effect when it is applied needs the old voters until the commit is known.',
    ],
  },
  'A rejected candidate keeps a node with a longer timeout from campaigning': {
    found: 'fuzz',
    status: 'reported',
    exempt: ['by design', "etcd's tuning guide asks for the same election timeout on all members."],
  },
  'A removed leader skips the ReadIndex quorum if one voter is left': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A retried ReadIndex lets a deposed leader serve a stale read': {
    found: 'fuzz',
    status: 'fixed',
  },
  'A sole voter can lose an acknowledged write': { found: 'not recorded', status: 'fixed' },
  'A delayed rejection makes the leader resend acknowledged entries': {
    found: 'suite or fuzz',
    status: 'fixed',
  },
};
