// Planted bugs that real implementations have had. Each `cost` says only what the linked report, or
// another that it names, says.

/** A real mistake, planted in the built-in Raft. */
export interface GalleryBug {
  /** Its folder in fixtures/bugs. */
  readonly bug: string;
  readonly title: string;
  /** Its scenario. With `ignoreExpectedViolation`, only the bug makes it fail. */
  readonly path: string;
  /**
   * Whether an assertion of the built-in Raft fails before the violation. A run goes on past it only
   * if its test has the line `expect violation`.
   */
  readonly breaksAssertion?: boolean;
  readonly project: string;
  /** The upstream report, as `owner/repository#number`. */
  readonly issue: string;
  readonly url: string;
  /** What the planted bug does. */
  readonly mistake: string;
  /** What it meant for that project. */
  readonly cost: string;
}

const BUGS = [
  {
    bug: 'leader-local-read-no-quorum',
    title: 'A deposed leader serves reads',
    project: 'etcd',
    url: 'https://github.com/etcd-io/etcd/issues/741',
    mistake:
      'A node that believes it is the leader serves reads without confirming that with a quorum.',
    cost: 'In 2014, a client could write "foo", write "bar", and then read "foo". A Jepsen test on five nodes showed it in about 20 seconds.',
  },
  {
    bug: 'ack-on-append-not-commit',
    title: 'An acknowledged write is lost',
    project: 'etcd',
    url: 'https://github.com/etcd-io/etcd/issues/14370',
    mistake: 'A leader acknowledges a write before the write is safe.',
    cost: 'In 2022, etcd could report success and still lose the data. That affected clusters of one node; the bug here acknowledges too early with three nodes.',
  },
  {
    bug: 'self-vote-not-recorded',
    breaksAssertion: true,
    title: 'A candidate votes twice',
    project: 'NebulaGraph',
    url: 'https://github.com/vesoft-inc/nebula/pull/3415',
    mistake:
      'A candidate counts its own vote but does not record it, so it can also vote for a rival.',
    cost: 'A review of the code in 2021 found that five replicas could elect two leaders at once.',
  },
  {
    bug: 'up-to-date-componentwise',
    title: 'Two nodes reject each other',
    project: 'hashicorp/raft',
    url: 'https://github.com/hashicorp/raft/issues/94',
    mistake: 'A voter rejects every candidate with a shorter log, even if that log is newer.',
    cost: 'Diego Ongaro, one of the authors of Raft, reported in 2016 that a single failure could leave three servers unable to elect a leader. It was fixed within four days.',
  },
  {
    bug: 'commit-old-term-by-count',
    title: 'Figure 8 in real code',
    project: 'PySyncObj',
    url: 'https://github.com/bakwc/PySyncObj/issues/169',
    mistake: 'A leader commits an entry of an older term as soon as a majority has it.',
    cost: 'The flaw was reported in 2019 (issue 110), and again in 2022 with steps to reproduce it on three nodes. NATS fixed the same mistake in 2026 (nats-server, pull request 7955).',
  },
  {
    bug: 'commit-index-regress',
    breaksAssertion: true,
    title: 'The commit index goes back',
    project: 'PySyncObj',
    url: 'https://github.com/bakwc/PySyncObj/issues/166',
    mistake: "A follower adopts the leader's commit index even if it is lower than its own.",
    cost: 'A report from 2022 shows that one leader change was enough to make a node treat a committed entry as uncommitted again.',
  },
  {
    bug: 'readindex-before-noop-commit',
    title: 'A new leader serves reads too soon',
    project: 'etcd',
    url: 'https://github.com/etcd-io/etcd/issues/7331',
    mistake: 'A new leader serves reads before it knows which entries are committed.',
    cost: 'In 2017, reads in the safe mode could return stale values after a leader change. TiKV needed the same fix days later (pull request 1634).',
  },
  {
    bug: 'readindex-context-reuse',
    title: 'An old response confirms a new read',
    project: 'etcd',
    url: 'https://github.com/etcd-io/etcd/issues/20418',
    mistake: 'A leader takes a late response to an earlier heartbeat as proof that it still leads.',
    cost: 'Pausing a process could cause stale reads. The issue was marked critical and took months to solve; a fix in 2026 was tested with 48 hours of simulation (pull request 21399).',
  },
  {
    bug: 'candidate-ignores-prevote',
    title: 'A majority without a leader',
    project: 'RabbitMQ Ra',
    url: 'https://github.com/rabbitmq/ra/issues/439',
    mistake: 'A candidate ignores requests for pre-votes, even from the only node that can win.',
    cost: 'Until a fix in 2024, a cluster could fail to elect a leader although most of its members were running.',
  },
  {
    bug: 'transfer-flag-never-cleared',
    title: 'A leadership transfer that never ends',
    project: 'hashicorp/raft',
    url: 'https://github.com/hashicorp/raft/issues/696',
    mistake:
      'After a failed leadership transfer, a node still behaves as if the transfer were in progress.',
    cost: 'There was no warning at first. The cluster stalled much later, when the same node was elected again. The bug here stalls it at once.',
  },
  {
    bug: 'chunk-resume-after-restart',
    title: 'A snapshot without its beginning',
    project: 'LogCabin',
    url: 'https://github.com/logcabin/logcabin/issues/174',
    mistake:
      'A leader continues in the middle of a snapshot, although the follower has lost the first chunks.',
    cost: 'In a test in 2015, the follower panicked again and again until the term changed. A second failure would have made the cluster unavailable for a while.',
  },
  {
    bug: 'snapshot-retains-conflicting-suffix',
    breaksAssertion: true,
    title: 'Old entries survive a snapshot',
    project: 'hashicorp/raft',
    url: 'https://github.com/hashicorp/raft/issues/697',
    mistake: 'A follower installs a snapshot but keeps entries that conflict with it.',
    cost: 'In tests with Antithesis in 2026, a healthy follower received snapshots in an endless loop. Its log kept growing, sometimes until memory ran out.',
  },
];

/** The easiest to understand come first. */
export const GALLERY: readonly GalleryBug[] = BUGS.map((galleryBug) => ({
  ...galleryBug,
  path: `fixtures/bugs/${galleryBug.bug}/scenario.raft`,
  issue: galleryBug.url.replace(/^.*github\.com\/(.*)\/(?:issues|pull)\//, '$1#'),
}));
