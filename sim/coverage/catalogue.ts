// The coverage points ("situations" in the API): events that a Raft must survive, and that random runs reach
// now and then. The detect-*.ts files define exactly when each point is reached.

/** The description of each coverage point, keyed by family, then by source in the literature, then by id. */
const COVERAGE_POINT_CATALOGUE = {
  elections: {
    'paper section 5.2': {
      'split-vote': 'Several candidates of one term get votes, and none is elected.',
      'election-times-out':
        'A candidate without a rival is not elected, because too few voters answered in time.',
      'candidate-follows-winner':
        'A candidate hears from the leader of its own term and follows it.',
      'leader-returns': 'A node becomes leader again after another one.',
      'vote-refused-voted':
        'A vote is rejected because the voter has voted for another candidate in this term.',
      'vote-repeated': 'A RequestVote arrives twice, and the voter gives the same answer.',
      'vote-counted-once': 'A vote arrives twice at a candidate and counts once.',
    },
    'paper section 5.1': {
      'candidate-meets-higher-term':
        'A candidate or pre-candidate learns about a higher term and becomes a follower.',
      'leader-meets-higher-term': 'A leader learns about a higher term and steps down.',
      'old-leader-refused': 'A leader of an older term is rejected and learns about the newer one.',
      'vote-refused-term-over': 'A vote is rejected because the candidate’s term is over.',
      'late-vote-ignored': 'A vote of an older term arrives and does not count.',
    },
    'thesis section 6.2': {
      'leader-loses-quorum': 'A leader loses contact with its quorum and steps down.',
    },
    'paper section 5.2; thesis section 6.4': {
      'two-leaders': 'A leader is elected while one of an older term is still active.',
    },
    'paper section 5.4.1': {
      'vote-refused-log-behind': 'A vote is rejected because the candidate’s log is behind.',
    },
    'thesis section 4.2.3': {
      'vote-refused-hears-leader':
        'A candidate is ignored because the voter is in contact with a leader.',
    },
    'thesis section 9.6': {
      'pre-vote-refused-hears-leader':
        'A pre-vote is rejected because the voter is in contact with a leader.',
      'pre-vote-refused-log-behind':
        'A pre-vote is rejected because the pre-candidate’s log is behind.',
      'pre-vote-lost': 'A pre-candidate learns that it cannot win, and keeps its term.',
      'late-pre-vote-ignored':
        'An answer to an earlier round of pre-votes arrives and does not count.',
    },
  },
  replication: {
    'paper section 5.3': {
      'log-mismatch-refused':
        'A follower rejects entries because its log does not match before them.',
      'conflicting-suffix-overwritten':
        'A follower replaces entries that conflict with the leader’s.',
      'late-refusal-ignored': 'A rejection arrives late and changes nothing.',
      'duplicate-answer-ignored': 'An acknowledgement arrives twice, and the copy changes nothing.',
    },
    'paper section 5.3, Figure 7': {
      'deposed-leader-drops-entries':
        'A former leader removes entries that it had appended itself.',
    },
    'paper section 5.3 (conflict hints)': {
      'index-falls-by-several': 'After one rejection, a leader goes back by several entries.',
    },
    'thesis section 10.2.1': {
      'overtaken-answer-ignored': 'An acknowledgement arrives after that of a later request.',
      pipelined: 'Several append-requests with entries are in flight to one peer.',
      'window-full': 'An entry has to wait, because too many requests are unanswered.',
      'pipeline-falls-back':
        'A peer rejects one of several requests in flight, and the leader probes again.',
    },
    'paper section 5.1': {
      'answer-to-former-leader': 'An acknowledgement reaches a node that is no longer the leader.',
    },
    'paper section 5.5': {
      'entries-repeated':
        'A follower receives entries that it already has, and acknowledges them again.',
    },
    'paper Figure 2 (only conflicts are deleted)': {
      'late-append-cuts-nothing': 'An append-request ends inside the log, and later entries stay.',
    },
    'thesis section 10.2.2': {
      'batch-full': 'An append-request is as large as allowed.',
    },
  },
  commitment: {
    'paper section 5.4.2': {
      'older-entry-committed-indirectly':
        'An entry of an older term is committed by one of the leader’s own.',
    },
    'paper section 5.4.2, Figure 8': {
      'older-entry-waits': 'A quorum has an entry of an older term, which is not committed yet.',
      'reign-without-commit':
        'A leader steps down before it has committed an entry of its own term.',
    },
    'paper sections 5.4.3 and 8': {
      'commit-unknown-to-new-leader': 'A new leader does not know which entries are committed.',
    },
    'thesis section 10.2.1': {
      'commit-before-own-disk': 'A leader commits an entry that is not yet on its own disk.',
      'commit-by-own-disk': 'The leader’s own write is the last one that a commit needs.',
    },
    'paper section 5.3': {
      'several-entries-commit-at-once': 'One acknowledgement commits several entries.',
      'commit-without-a-voter': 'Entries are committed while a voter is down.',
    },
    'paper Figure 2 (the minimum)': {
      'commit-ahead-of-entries':
        'A follower learns about a commit beyond the entries that it has received.',
    },
    'paper Figure 2 (index of last new entry)': {
      'unproven-tail-not-committed':
        'A follower has an entry at a committed index, but does not know yet whether it is the same one.',
    },
  },
  persistence: {
    'thesis section 3.8': {
      'crash-loses-entries': 'A node crashes, and entries that were not durable are lost.',
      'crash-loses-term-or-vote':
        'A node crashes, and a term or vote that was not durable is lost.',
      'answer-waits-for-disk': 'A vote or an acknowledgement waits for a slow write.',
      'all-nodes-down': 'All nodes are down at the same time.',
      'torn-tail-cut-off': 'A node finds an incomplete write after a crash and removes it.',
      'sync-fails': 'A write fails, and the node crashes.',
      'write-waits-for-room': 'A node has to write, but its disk is full.',
    },
    'thesis section 10.2.1': {
      'overtaken-write': 'A write becomes durable after its term or its entries were replaced.',
    },
    'paper section 5.5': {
      'leader-crashes': 'A leader crashes.',
    },
    'paper section 5.2': {
      'leader-restarts-in-its-term': 'A former leader restarts in its own term and follows.',
    },
    'paper Figure 2 (votedFor is persistent)': {
      'restarted-voter-refuses': 'A voter restarts and rejects another candidate of the same term.',
    },
    'thesis section 3.8; decision of this project': {
      'damaged-disk-refused': 'A node finds corrupt durable data and refuses to start.',
      'damaged-entry-not-applied':
        'A running node reads a corrupt entry and stops instead of applying it.',
    },
    'R. Alagappan et al., FAST 2018': {
      'zeroed-record-read': 'A node restarts, and a record on its disk is all zeros.',
      'stale-record-read': 'A node restarts, and a record on its disk is valid but outdated.',
      'damaged-term-or-vote-read': 'A node restarts, and its term or vote is not what it wrote.',
    },
    'this project': {
      'damaged-entry-not-taken': 'A follower rejects an entry with a wrong checksum.',
    },
    'paper section 5.2 (votes must survive)': {
      'wiped-node-stays-out': 'A node restarts without its disk and stays out.',
    },
  },
  snapshots: {
    'paper section 7': {
      'snapshot-to-empty-node': 'A node with an empty log receives a snapshot.',
      'crash-while-receiving-snapshot': 'A node crashes while a snapshot is arriving.',
    },
    'paper section 7, Figure 13': {
      'snapshot-over-conflicting-log': 'A snapshot replaces a log that conflicts with it.',
      'snapshot-drops-uncommitted-entries': 'A snapshot replaces uncommitted entries.',
    },
    'paper Figure 13': {
      'snapshot-in-pieces': 'A snapshot arrives in several chunks.',
      'snapshot-piece-repeated': 'A snapshot chunk arrives twice.',
      'snapshot-replaces-another': 'A snapshot replaces another one that was still arriving.',
    },
    'paper section 7 (retransmission or error)': {
      'snapshot-no-news': 'A snapshot arrives that covers only entries known to be committed.',
    },
    'paper Figure 13, step 6': {
      'snapshot-confirms-log': 'A snapshot ends inside a matching log, and later entries stay.',
    },
    'paper Figure 13, step 1': {
      'old-snapshot-refused': 'A snapshot from a leader of an older term is rejected.',
    },
    'paper section 7; thesis section 5.1': {
      'snapshot-brings-configuration': 'A node learns about a new configuration from a snapshot.',
    },
    'thesis section 5.1': {
      'compaction-unacknowledged':
        'A follower compacts its log while its acknowledgements are lost.',
      'compacted-entries-repeated': 'A follower receives entries that it has already compacted.',
      'snapshot-of-joint-configuration': 'A snapshot is taken during a membership change.',
    },
  },
  members: {
    'paper section 6': {
      'joint-configuration': 'A membership change goes through C-old,new.',
      'configuration-rolled-back':
        'A configuration no longer applies, because its entry was replaced.',
      'one-half-is-not-enough':
        'An entry has a majority in only one half of a joint configuration, and is not committed.',
      'votes-of-one-half':
        'A candidate has a majority in only one half of a joint configuration, and is not elected.',
    },
    'thesis section 4.1': {
      'change-in-one-step': 'A single voter changes without a joint configuration.',
      'change-refused-in-progress':
        'A membership change is rejected because another one is in progress.',
    },
    'paper section 6; thesis section 4.3': {
      'new-leader-in-joint-configuration':
        'A leader is elected in C-old,new and has to complete the change.',
    },
    'paper section 6; thesis section 4.2.2': {
      'leader-leaves-while-joint': 'A leader that is not in C-new leads during C-old,new.',
    },
    'thesis section 4.2.2': {
      'leader-removed': 'A leader commits its own removal and steps down.',
    },
    'thesis section 4.2.1': {
      'newcomer-fed': 'A new server receives its first configuration.',
      'learner-caught-up': 'A learner catches up in less than an election timeout.',
      'learner-promotes-itself': 'A learner has caught up, and the leader promotes it by itself.',
      'promotion-refused': 'A learner is not promoted, because it is too far behind.',
      'voter-demoted': 'A voter becomes a learner.',
    },
    'thesis section 4.2.3': {
      'removed-server-campaigns': 'A server that is not in the leader’s configuration campaigns.',
    },
    'paper section 5.2 (votes must survive); thesis section 4.1': {
      'wiped-server-comes-back': 'A wiped server is removed and returns as a new one.',
    },
    'this project': {
      'cluster-recovered': 'An operator restarts survivors as a new generation.',
      'server-fenced-off': 'An operator stops an old member for good during a recovery.',
    },
  },
  transfer: {
    'thesis section 3.10': {
      'transfer-succeeds': 'The target of a leadership transfer is elected.',
      'transfer-aborted': 'A leadership transfer fails, and the old leader continues.',
      'transfer-waits-for-log': 'A leadership transfer waits until the target is up to date.',
      'late-order-ignored': 'A node ignores a TimeoutNow that is late or not from its leader.',
      'request-refused-in-transfer': 'A leader rejects a request because of a leadership transfer.',
      'leader-hands-over-by-itself': 'A leader transfers leadership by itself after a long time.',
    },
  },
  reads: {
    'thesis section 6.4, step 1': {
      'read-waits-for-first-commit':
        'A read waits until a new leader has committed an entry of its own term.',
    },
    'thesis section 6.4, step 4': {
      'read-waits-for-apply': 'A confirmed read waits until the node has applied enough entries.',
    },
    'thesis section 6.4, step 3': {
      'read-fails-with-its-leader': 'A read is not confirmed, because its leader was replaced.',
    },
    'thesis section 6.4': {
      'read-through-follower': 'A follower requests a ReadIndex from the leader.',
      'read-asked-of-former-leader': 'A follower forwards a read to a node that is not the leader.',
      'stale-read-behind':
        'A node answers a stale read before it has applied all committed entries.',
    },
    'thesis section 6.4.1': {
      'lease-read-at-once': 'A leader serves a lease read without asking other nodes.',
      'lease-run-out': 'A lease read falls back to ReadIndex, because the leader has no lease.',
    },
  },
  'read-only peers': {
    'this project': {
      'peer-fed': 'A read-only peer receives committed entries.',
      'peer-fed-by-peer': 'A read-only peer copies from another one.',
      'peer-changes-source':
        'A read-only peer hears nothing from its source and asks another node.',
    },
    'paper section 7': {
      'peer-fed-by-snapshot':
        'A read-only peer installs a snapshot, because its source no longer has the entries.',
    },
    'thesis section 4.2.1': {
      'peer-becomes-member': 'A read-only peer becomes a member and follows the leader.',
    },
  },
  clients: {
    'paper section 8; thesis section 6.2': {
      'client-redirected': 'A client asks a node that is not the leader and is redirected.',
      'no-leader-known': 'After the loss of a leader, a client asks a node that knows no new one.',
    },
    'thesis section 6.3': {
      'request-applied-once': 'A request is in the log twice and takes effect once.',
      'request-times-out': 'A client gives up and does not know whether its request took effect.',
      'effect-after-giving-up': 'A request takes effect after its client has given up.',
      'session-expired': 'A request is rejected because its session was forgotten.',
      'late-answer-ignored': 'An answer reaches a client that no longer waits for it.',
    },
    'paper section 5.3; thesis section 6.3': {
      'request-superseded': 'Another entry is committed at the index of a client’s request.',
    },
    'M. Herlihy, J. Wing, 1990': {
      'compare-fails': 'A compare-and-set finds another value.',
    },
  },
  load: {
    'paper section 5.3': {
      'commit-under-load': 'A busy cluster with unequal latencies and no faults commits an entry.',
    },
    'thesis section 3.10': {
      'transfer-under-load':
        'A busy cluster with unequal latencies and no faults transfers leadership.',
    },
    'thesis section 4.2.1': {
      'promotion-under-load':
        'A busy cluster with unequal latencies and no faults promotes a learner.',
    },
    'thesis section 6.4': {
      'read-under-load': 'A busy cluster with unequal latencies and no faults confirms a read.',
    },
  },
  network: {
    'paper section 5.5': {
      'message-lost-by-chance': 'A message is lost at random.',
      'message-to-dead-node': 'A message reaches a node that is down.',
      'answer-to-earlier-life': 'A node gets an answer to a request from before its restart.',
    },
    'paper section 5.5 (requests are idempotent)': {
      'message-duplicated': 'A message is duplicated.',
    },
    'paper section 2 (partitions)': {
      'cut-between-deliveries':
        'A link is cut between the deliveries of two similar messages in one tick.',
      'message-cut-off-under-way': 'A message is in flight when its link is cut.',
    },
    'thesis section 9.6': {
      'one-way-link': 'A message arrives over a link that is cut in the other direction.',
    },
    'paper section 2 (delays)': {
      'answer-just-in-time':
        'An answer is delayed for most of an election timeout, and its receiver still waits for it.',
      'message-waits-for-paused-node': 'A message waits for a node that is paused.',
    },
  },
};

type Catalogue = typeof COVERAGE_POINT_CATALOGUE;

/** A group of related coverage points, such as `elections`. */
export type Family = keyof Catalogue;

/** The id of a coverage point in reports and files. Ids never change. */
export type SituationId = {
  [F in Family]: { [Source in keyof Catalogue[F]]: keyof Catalogue[F][Source] }[keyof Catalogue[F]];
}[Family];

/** A coverage point: something that happens to a correct cluster now and then, and that tests should reach. */
export interface Situation {
  readonly id: SituationId;
  readonly family: Family;
  /** The description in reports. */
  readonly sentence: string;
  /** The section of the paper, the thesis or another source that describes the coverage point. */
  readonly source: string;
}

/** The families of coverage points, in catalogue order. */
export const FAMILIES = Object.keys(COVERAGE_POINT_CATALOGUE) as readonly Family[];

/** All coverage points, in catalogue order. */
export const SITUATIONS: readonly Situation[] = FAMILIES.flatMap((family) =>
  Object.entries<Readonly<Record<string, string>>>(COVERAGE_POINT_CATALOGUE[family]).flatMap(
    ([source, group]) =>
      Object.entries(group).map(([id, sentence]) => ({
        id: id as SituationId,
        family,
        sentence,
        source,
      })),
  ),
);
