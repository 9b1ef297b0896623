import type { Labels } from './label.ts';

export const KRAFT: Labels = {
  'Split brain after a follower misses voter changes behind a truncation': {
    found: 'suite or fuzz',
    status: 'unreported',
    report: 'split-brain-after-truncation',
  },
  'A snapshot makes a node forget its committed voter set': {
    found: 'suite or fuzz',
    status: 'unreported',
    shownBy: ['restart-without-voters.raft', 'stall'],
  },
  'A sole voter commits before it flushes': { found: 'suite or fuzz', status: 'unreported' },
  'A leader that has appended its own removal blocks elections': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A leader that removes itself skips CheckQuorum': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A removed leader does not step down if the removal request timed out': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'An observer follows a dead leader forever': {
    found: 'suite or fuzz',
    status: 'unreported',
    shownBy: ['observer-blocks-recovery.raft', 'stall'],
  },
  'A delayed response from a removed voter crashes the leader': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A former leader with a new disk crashes if peers still name it leader': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A candidate that lost its election crashes after a restart': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A node crashes if a leader that it does not know resigns': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A restarted node crashes on a Fetch response from a leader outside its voter set': {
    found: 'fuzz',
    status: 'unreported',
  },
  "Followers reject the pre-vote of a resigned leader's successor": {
    found: 'reading',
    status: 'reported',
  },
  'A follower ignores the voters of a snapshot that replaces a longer log': {
    found: 'fuzz',
    status: 'unreported',
    report: 'split-brain-after-snapshot',
  },
};
