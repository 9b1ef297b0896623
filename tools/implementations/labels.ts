// What an AI model has judged about the entries of `adapters/known/`, by title. A list has no field for it.

/**
 * Why an entry is not counted as a defect. It is `by design` if the library's documentation allows the
 * behaviour, or if it is a limit of the library's variant of Raft. It `needs an unusual host` if it takes a
 * call, setting, transport or disk that an ordinary deployment does not have.
 */
export const EXEMPTIONS = ['by design', 'needs an unusual host'] as const;

export type Exemption = (typeof EXEMPTIONS)[number];

export interface Label {
  readonly exempt?: readonly [Exemption, because: string];
  /** The folder of its report, in `adapters/NAME/reports/`. */
  readonly report?: string;
  /** A scenario in `adapters/NAME/findings/` and what it ends at, if no case of the list shows what a user sees. */
  readonly shownBy?: readonly [file: string, impact?: Impact];
}

/** What a user sees, the worst first. */
export const IMPACTS = ['lost write or divergence', 'stale read', 'crash', 'stall'] as const;

export type Impact = (typeof IMPACTS)[number];

const [BY_DESIGN, UNUSUAL_HOST] = EXEMPTIONS;
const [LOST_WRITE, STALE_READ, , STALL] = IMPACTS;

const APPLIED_CONFIGURATIONS =
  'A design in which a configuration takes effect when it is applied needs the old voters until the commit is known.';
const LAST_VOTER = 'The host must propose the removal of the last voter.';

export const LABELS: Readonly<Record<string, Label | undefined>> = {
  // etcd's raft and its ports.
  'With asynchronous writes, a node can lead the same term twice': {
    report: 'async-writes-diverge',
  },
  'A pending read is dropped when the leader becomes the sole voter': {
    exempt: [BY_DESIGN, "etcd's documentation leaves it to the host to retry a ReadIndex request."],
  },
  'An idle cluster stays in a joint configuration after a failed transfer': {
    exempt: [BY_DESIGN, 'A comment in `appliedTo` leaves the proposal to the next applied entry.'],
  },
  'Removing the last voter commits, and then panics': { exempt: [UNUSUAL_HOST, LAST_VOTER] },
  'The last voter can be removed': { exempt: [UNUSUAL_HOST, LAST_VOTER] },
  'A removed leader skips the ReadIndex quorum if one voter is left': {
    exempt: [UNUSUAL_HOST, 'The host must keep a removed leader running through an election.'],
    shownBy: ['stale-read-at-a-removed-leader.raft', STALE_READ],
  },
  'A sole voter commits an entry before it is durable': { shownBy: ['sole-voter-once-more.raft'] },
  'A sole voter with a learner can lead the same term twice': { report: 'sole-voter-diverges' },
  'A voter does not learn from a learner that it is the sole voter': {
    exempt: [BY_DESIGN, APPLIED_CONFIGURATIONS],
  },
  'A new leader can wait for a voter that has been removed': {
    exempt: [BY_DESIGN, APPLIED_CONFIGURATIONS],
  },
  '`RawNode::campaign` makes a non-voter campaign': {
    exempt: [UNUSUAL_HOST, 'The host must call `campaign` on a node that is not a voter.'],
  },
  "`Campaign` makes a follower vote during the leader's lease": {
    exempt: [
      UNUSUAL_HOST,
      'The host must call `Campaign` on a follower while it uses lease reads.',
    ],
  },
  'A sole voter panics if it campaigns during a write': {
    exempt: [UNUSUAL_HOST, 'A log write must take longer than an election timeout.'],
  },

  // hashicorp/raft.
  'A crash during a vote can lose an acknowledged write': { report: 'torn-vote' },
  "A deposed leader can append an entry in its successor's term": {
    report: 'deposed-leader-appends',
  },
  "A late vote makes a node a second leader of its successor's term": { report: 'late-vote' },
  'A stale snapshot rolls back the state machine': { report: 'old-snapshot' },
  '`VerifyLeader` counts responses to earlier requests': { report: 'verify-leader-stale-read' },
  '`VerifyLeader` counts non-voters': { report: 'verify-leader-stale-read' },
  'A failed `Restore` rejects writes that then commit': { shownBy: ['failed-restore.raft'] },
  'A start from an older snapshot panics or loses entries': {
    shownBy: ['older-snapshot-loses-entries.raft', LOST_WRITE],
  },
  'A leadership transfer makes a non-voter campaign': {
    exempt: [UNUSUAL_HOST, 'The host must transfer to a non-voter, or during a membership change.'],
  },

  // openraft.
  'After a failed transfer, a sole voter rejects every write': {
    exempt: [UNUSUAL_HOST, 'The host must transfer leadership to a node that is not a voter.'],
  },
  'A pending read times out when the leader becomes the sole voter': {
    exempt: [BY_DESIGN, 'The read fails within its timeout, as any read may.'],
  },

  // MicroRaft.
  'A node that has removed itself counts its own vote': { report: 'removed-node-counts-its-vote' },
  'Half of the voters can commit a write that the other half overwrites': {
    report: 'half-quorum-loses-write',
  },
  'A new leader serves lease reads before its first commit': {
    exempt: [BY_DESIGN, '`LEADER_LEASE` does not promise linearizability.'],
  },
  'A lease survives a leadership transfer or delayed responses': {
    exempt: [BY_DESIGN, '`LEADER_LEASE` does not promise linearizability.'],
  },
  "Granting a vote does not delay the voter's own election": {
    exempt: [UNUSUAL_HOST, 'Every write must take about 1.25 seconds.'],
  },
  'A snapshot transfer never completes over a slow link': {
    exempt: [UNUSUAL_HOST, 'Every round trip must take more than 2 seconds.'],
  },
  "New leaders' no-op entries can fill the log permanently": {
    exempt: [UNUSUAL_HOST, 'We have seen it only with limits far below the defaults.'],
  },

  // coaty.
  'A leader throws if its snapshot is temporarily unavailable': {
    exempt: [UNUSUAL_HOST, "The library's own `MemoryStorage` never returns that error."],
  },

  // libraft.
  'A follower with a newer snapshot than its leader does not catch up': {
    exempt: [UNUSUAL_HOST, 'The follower must take snapshots more often than its leader.'],
  },
  'A snapshot stores an uncommitted configuration': {
    shownBy: ['snapshot-with-later-members.raft'],
  },
  'A follower with a snapshot crashes on entries from index 1': {
    exempt: [
      UNUSUAL_HOST,
      'We have seen it only with snapshots far more frequent than by default.',
    ],
  },
  // Only the Java kit turns the logged `AssertionError` into a crash.
  'A follower that fails to load a snapshot stops applying entries': {
    shownBy: ['failed-snapshot-load.raft'],
  },

  // KRaft.
  'Split brain after a follower misses voter changes behind a truncation': {
    report: 'split-brain-after-truncation',
  },
  'A snapshot makes a node forget its committed voter set': {
    shownBy: ['restart-without-voters.raft', STALL],
  },
  'An observer follows a dead leader forever': {
    shownBy: ['observer-blocks-recovery.raft', STALL],
  },
  'A former leader with a new disk crashes if peers still name it leader': {
    exempt: [UNUSUAL_HOST, "The disk must be replaced within the followers' fetch timeout."],
  },

  // SOFAJRaft.
  'A leader in a joint configuration confirms reads with the new voters alone': {
    report: 'joint-stale-read',
  },

  // Ratis.
  'A leader that is elected in a joint configuration leaves it at once, and the cluster splits': {
    report: 'joint-split-brain',
    shownBy: ['joint-split-brain.raft', LOST_WRITE],
  },
  'A leader stops replicating to a follower that is just at the start of its log': {
    shownBy: ['appender-ends.raft', STALL],
  },
  'A heartbeat without a previous entry commits the first entry': {
    shownBy: ['first-entry-committed.raft', STALL],
  },
  'A sole voter that is adding a second one wins elections alone': {
    exempt: [BY_DESIGN, 'The old voter is in every quorum, so no other node can win or commit.'],
  },

  // PySyncObj.
  'A snapshot chunk commits entries that were never matched': { report: 'snapshot-chunk-commits' },
  'A follower installs a snapshot that is older than its state': {
    shownBy: ['old-snapshot-loses-a-write.raft', LOST_WRITE],
  },
  'A follower truncates matching entries when they are resent': {
    shownBy: ['resent-entry-is-lost.raft', LOST_WRITE],
  },
  'Log compaction briefly empties the journal': {
    shownBy: ['compaction-loses-a-write.raft', LOST_WRITE],
  },
  'A restarted node forgets the membership changes in its log': {
    shownBy: ['restart-splits-the-cluster.raft', LOST_WRITE],
  },
  'A snapshot contains the configuration of later entries': {
    shownBy: ['snapshot-restores-a-lost-removal.raft', STALL],
  },
  'A leader counts an acknowledgement from an earlier term': {
    shownBy: ['stale-acknowledgement-loses-a-write.raft', LOST_WRITE],
  },
  'A leader keeps accepting writes during a leadership transfer': {
    exempt: [BY_DESIGN, 'The documentation promises only a best effort.'],
  },
  'A candidate counts a duplicated vote twice': {
    exempt: [UNUSUAL_HOST, 'The transport must duplicate messages.'],
  },
};
