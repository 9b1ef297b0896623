import type { Labels } from './label.ts';

export const PYSYNCOBJ: Labels = {
  'A snapshot chunk commits entries that were never matched': {
    found: 'not recorded',
    status: 'unreported',
    report: 'snapshot-chunk-commits',
  },
  'A follower installs a snapshot that is older than its state': {
    found: 'fuzz',
    status: 'unreported',
    shownBy: ['old-snapshot-loses-a-write.raft', 'lost write or divergence'],
  },
  'A follower truncates matching entries when they are resent': {
    found: 'not recorded',
    status: 'unreported',
    shownBy: ['resent-entry-is-lost.raft', 'lost write or divergence'],
  },
  'Log compaction briefly empties the journal': {
    found: 'not recorded',
    status: 'unreported',
    shownBy: ['compaction-loses-a-write.raft', 'lost write or divergence'],
  },
  'A leader accepts a second membership change before the first commits': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A restarted node forgets the membership changes in its log': {
    found: 'not recorded',
    status: 'reported',
    shownBy: ['restart-splits-the-cluster.raft', 'lost write or divergence'],
  },
  'A snapshot contains the configuration of later entries': {
    found: 'not recorded',
    status: 'unreported',
    shownBy: ['snapshot-restores-a-lost-removal.raft', 'stall'],
  },
  'A leader counts an acknowledgement from an earlier term': {
    found: 'not recorded',
    status: 'unreported',
    shownBy: ['stale-acknowledgement-loses-a-write.raft', 'lost write or divergence'],
  },
  'A node never hears from a leader outside its configuration': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A leader keeps accepting writes during a leadership transfer': {
    found: 'not recorded',
    status: 'unreported',
    exempt: ['by design', 'The documentation promises only a best effort.'],
  },
  'A candidate counts a duplicated vote twice': {
    found: 'not recorded',
    status: 'unreported',
    exempt: [
      'out of reach',
      "The library's transport never duplicates a message, and its manual does not say that another may.",
    ],
  },
  'A node takes a term that it could not store': {
    found: 'reading',
    status: 'unreported',
    report: 'failed-term-write',
  },
  'A node runs on without a dump that it could not load': {
    found: 'reading',
    status: 'unreported',
  },
  'A node counts entries that its journal could not take': {
    found: 'reading',
    status: 'unreported',
    report: 'full-journal',
  },
  'Applying a membership change undoes a later one': {
    found: 'fuzz',
    status: 'unreported',
    report: 'reapplied-change',
    shownBy: ['applied-change-undoes-a-later-one.raft', 'stall'],
    testShows: 'lost write or divergence',
  },
  "A later rejection undoes the leader's search for a matching entry": {
    found: 'fuzz',
    status: 'unreported',
  },
};
