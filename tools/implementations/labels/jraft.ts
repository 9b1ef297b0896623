import type { Labels } from './label.ts';

export const JRAFT: Labels = {
  'A leader in a joint configuration confirms reads with the new voters alone': {
    found: 'not recorded',
    status: 'unreported',
    report: 'joint-stale-read',
  },
  'A leader that is removing itself counts itself when it confirms a read': {
    found: 'fuzz',
    status: 'unreported',
  },
  "Entries that are resent after a snapshot corrupt a follower's log": {
    found: 'not recorded',
    status: 'unreported',
  },
  'After a shutdown, `apply` throws a NullPointerException': {
    found: 'not recorded',
    status: 'unreported',
    shownBy: ['apply-after-shutdown.raft'],
  },
  'A node that restarts while it removes all other voters takes its log for committed': {
    found: 'not recorded',
    status: 'unreported',
    report: 'restart-commits-its-log',
    shownBy: ['restart-commits-without-quorum.raft', 'lost write or divergence'],
  },
  'A node rejects pre-votes from a candidate that it does not know': {
    found: 'not recorded',
    status: 'reported',
  },
  'A node that has appended its own removal never campaigns': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A late rejection stops replication to a follower that needs a snapshot': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A follower that has applied more than a snapshot rejects it for ever': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A follower rejects every append that begins before its snapshot': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A follower acknowledges a snapshot that it failed to store': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A new sole voter answers reads before it has committed an entry of its term': {
    found: 'fuzz',
    status: 'unreported',
  },
};
