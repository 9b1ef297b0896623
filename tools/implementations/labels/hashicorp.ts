import type { Labels } from './label.ts';

export const HASHICORP: Labels = {
  '`VerifyLeader` counts responses to earlier requests': {
    found: 'not recorded',
    status: 'unreported',
    report: 'verify-leader-stale-read',
  },
  '`VerifyLeader` counts non-voters': {
    found: 'not recorded',
    status: 'unreported',
    report: 'verify-leader-stale-read',
  },
  'A crash during a vote can lose an acknowledged write': {
    found: 'not recorded',
    status: 'reported',
    report: 'torn-vote',
  },
  "A racing heartbeat can decrease a node's term": {
    found: 'fuzz',
    status: 'unreported',
    exempt: [
      'counted elsewhere',
      "It is an effect of the heartbeat fast path, which counts as [A deposed leader can append an entry in its successor's term](#a-deposed-leader-can-append-an-entry-in-its-successors-term).",
    ],
    report: 'term-falls',
    shownBy: ['term-falls-loses-a-write.raft', 'lost write or divergence'],
  },
  'A leader that removes itself can leave the cluster without a leader': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A majority with a new voter can fail to elect a leader': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A follower rejects entries that follow its snapshot': {
    found: 'not recorded',
    status: 'reported',
  },
  'A follower keeps entries that conflict with a snapshot': {
    found: 'not recorded',
    status: 'reported',
    report: 'entries-before-snapshot',
  },
  'A stale snapshot rolls back the state machine': {
    found: 'not recorded',
    status: 'unreported',
    report: 'old-snapshot',
  },
  'After failed transfers, a leader can reject every write': {
    found: 'not recorded',
    status: 'reported',
  },
  'Rejected heartbeats keep a deposed leader from stepping down': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A leadership transfer makes a non-voter campaign': {
    found: 'not recorded',
    status: 'unreported',
  },
  '`VerifyLeader` can hang on a removed member': { found: 'not recorded', status: 'unreported' },
  'A delayed TimeoutNow deposes a later leader': { found: 'suite', status: 'unreported' },
  'With `RestoreCommittedLogs`, a restart loses the configuration': {
    found: 'fuzz',
    status: 'unreported',
  },
  '`VerifyLeader` counts a leader that has removed itself': {
    found: 'not recorded',
    status: 'unreported',
  },
  "A deposed leader can append an entry in its successor's term": {
    found: 'fuzz',
    status: 'reported',
    report: 'deposed-leader-appends',
  },
  'A candidate can reject all pre-votes because of a dead leader': {
    found: 'fuzz',
    status: 'unreported',
  },
  "A failed pipelined request extends the leader's lease": { found: 'fuzz', status: 'unreported' },
  'A rejected request deadlocks a full pipeline': { found: 'fuzz', status: 'reported' },
  'A follower never recovers from a failed append that was stored': {
    found: 'fuzz',
    status: 'reported',
  },
  'A membership change takes effect although its append failed': {
    found: 'not recorded',
    status: 'unreported',
    report: 'failed-change',
    testShows: 'lost write or divergence',
  },
  'A candidate does not yield to the leader of its term': {
    found: 'not recorded',
    status: 'unreported',
  },
  "A late vote makes a node a second leader of its successor's term": {
    found: 'reading',
    status: 'unreported',
    exempt: [
      'counted elsewhere',
      "It is an effect of the heartbeat fast path, which counts as [A deposed leader can append an entry in its successor's term](#a-deposed-leader-can-append-an-entry-in-its-successors-term).",
    ],
    report: 'late-vote',
  },
  'A storage error after a truncation leaves a stale last index': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A follower commits entries that the request did not match': {
    found: 'not recorded',
    status: 'unreported',
    report: 'commit-beyond-the-request',
  },
  "A follower's own snapshot hides a newer one": { found: 'not recorded', status: 'unreported' },
  'A `VerifyLeader` of an earlier term deposes the leader': {
    found: 'not recorded',
    status: 'unreported',
  },
  'A failed `Restore` rejects writes that then commit': {
    found: 'reading',
    status: 'unreported',
    shownBy: ['failed-restore.raft'],
  },
  'A start from an older snapshot panics or loses entries': {
    found: 'reading',
    status: 'reported',
    report: 'older-snapshot',
    shownBy: ['older-snapshot-loses-entries.raft', 'lost write or divergence'],
  },
  'A leader that demotes itself shuts down': { found: 'reading', status: 'unreported' },
  'With `RestoreCommittedLogs`, `NewRaft` can block for ever': {
    found: 'reading',
    status: 'unreported',
  },
  'A lost promotion can block a running majority': {
    found: 'fuzz',
    status: 'unreported',
    exempt: ['by design', 'The membership changes of the thesis have this stall too.'],
  },
  'A node never catches up if the leader compacts during each transfer': {
    found: 'suite or fuzz',
    status: 'reported',
    exempt: ['by design', 'The host must choose `TrailingLogs` to fit its load and state.'],
  },
};
