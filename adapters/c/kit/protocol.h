// The protocol's calls and answers. Generated from its schema: do not edit.
// A field that is 0, false or NULL is left out. A list of words is a set of bits.
// clang-format off
#ifndef WHITEWATER_PROTOCOL_H
#define WHITEWATER_PROTOCOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Fields keep the order of the protocol's reference, which initializers in C++ must follow.
// The structs live for one call, so their padding costs nothing.
// NOLINTBEGIN(clang-analyzer-optin.performance.Padding)

typedef struct ww_bytes {
  const void *data;
  size_t size;
} ww_bytes;

// The settings of the test. Times are in ticks. Ignore those that `hello` did not list.
typedef struct ww_options {
  // The minimum election timeout.
  int64_t election_timeout_ticks_min;
  // The maximum election timeout.
  int64_t election_timeout_ticks_max;
  // The heartbeat interval.
  int64_t heartbeat_ticks;
  // Use pre-vote.
  bool pre_vote;
  // Use check-quorum and leader stickiness.
  bool check_quorum;
  // The most bytes of entries in one message.
  int64_t batch_size_max;
  // The most unacknowledged appends per peer.
  int64_t inflight_max;
  // A new leader appends a no-op.
  bool has_no_op;
  bool no_op;
  // Use joint consensus instead of single-server changes.
  bool joint_consensus;
  // The most entries in one message.
  int64_t batch_entries_max;
  // The most bytes of a snapshot in one message.
  int64_t snapshot_chunk_size;
  // Serve reads under a leader lease.
  bool lease_reads;
  // How much slower a leader's clock may run than a follower's.
  int64_t lease_drift_percent;
} ww_options;

// A configuration.
typedef struct ww_members {
  // The voters; C-new in a joint configuration.
  const int64_t *voters;
  size_t voters_count;
  // C-old in a joint configuration.
  const int64_t *outgoing;
  size_t outgoing_count;
  // The learners, including voters that a joint configuration is demoting.
  const int64_t *learners;
  size_t learners_count;
  // The configuration stays joint until a `change` has `joint: "leave"`.
  bool stays_joint;
} ww_members;

// A snapshot, which replaces the start of the log.
typedef struct ww_snapshot {
  // The last entry that it covers.
  int64_t index;
  // The term of that entry.
  int64_t term;
  // A configuration.
  ww_members members;
  // The state machine, exactly as Whitewater gave it.
  const char *data;
  // Anything else that the library stores with it.
  const char *extra;
} ww_snapshot;

typedef enum ww_entry_kind {
  WW_ENTRY_NO_OP = 1,
  WW_ENTRY_CONFIGURATION = 2,
} ww_entry_kind;

// A log entry. A `configuration` entry has the resulting `members`: always in `committed`, and
// also in `write` if configurations take effect on append.
typedef struct ww_entry {
  // Its position in the log, from 1.
  int64_t index;
  // The term in which it was created.
  int64_t term;
  // Omitted for a command.
  ww_entry_kind kind;
  // A command exactly as proposed, or else anything that the library needs back.
  const char *data;
  // A configuration.
  const ww_members *members;
} ww_entry;

// The position of a durable state machine that is ahead of the snapshot. Report only later
// entries as committed.
typedef struct ww_applied {
  // The last entry that it has applied. It is in `entries`.
  int64_t index;
  // A configuration.
  ww_members members;
} ww_applied;

typedef struct ww_setting_value {
  // As in `hello`.
  const char *name;
  // Within its range.
  int64_t value;
} ww_setting_value;

typedef enum ww_pauses_goroutines {
  WW_PAUSES_GOROUTINES_NEXT = 1,
  WW_PAUSES_GOROUTINES_ALL = 2,
  WW_PAUSES_GOROUTINES_NONE = 3,
} ww_pauses_goroutines;

typedef struct ww_pauses {
  // One of `places` in `hello`.
  const char *place;
  // Which of them wait there. With `none`, those that wait go on.
  ww_pauses_goroutines goroutines;
} ww_pauses;

// How the node's runtime behaves. Needs `wantsChoices`.
typedef struct ww_choices {
  // The node handles other events during asynchronous file I/O.
  bool interleaves_io;
  // The node reads a stream's bytes in pieces, which `seed` determines.
  bool splits_streams;
} ww_choices;

typedef enum ww_failing_access {
  WW_FAILING_ACCESS_WRITE = 1,
  WW_FAILING_ACCESS_READ = 2,
  WW_FAILING_ACCESS_SAVE = 3,
  WW_FAILING_ACCESS_LOAD = 4,
} ww_failing_access;

typedef enum ww_failing_when {
  WW_FAILING_WHEN_LATE = 1,
  WW_FAILING_WHEN_STORED = 2,
} ww_failing_when;

typedef struct ww_failing {
  ww_failing_access access;
  // Delays the error of a `write`: report a write, and give the library the error at its
  // `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the
  // library's write, so it is stored despite the error.
  ww_failing_when when;
} ww_failing;

typedef struct ww_waiver {
  // The code of a rule whose evidence is not `outcome`.
  const char *rule;
  // Why the library is safe although it breaks the rule.
  const char *reason;
} ww_waiver;

typedef struct ww_bound {
  // The code of a timing rule: `leads-without-quorum` or `shutdown-hangs`.
  const char *rule;
  // The time that the library needs, in minimum election timeouts.
  int64_t timeouts;
  // Why it needs that time, and why that is safe.
  const char *reason;
} ww_bound;

typedef struct ww_places {
  // Its function and its ordinal there, such as `Start/2`.
  const char *name;
  // Such as `raft.go:76`.
  const char *where;
} ww_places;

typedef uint64_t ww_faults;
#define WW_EXCLUDES_REORDERING (UINT64_C(1) << 0)
#define WW_EXCLUDES_DUPLICATION (UINT64_C(1) << 1)
#define WW_EXCLUDES_MIXED_OPTIONS (UINT64_C(1) << 2)
#define WW_EXCLUDES_DISK_FAULTS (UINT64_C(1) << 3)
#define WW_EXCLUDES_TIMING_FAULTS (UINT64_C(1) << 4)
#define WW_EXCLUDES_CRASHES (UINT64_C(1) << 5)
#define WW_EXCLUDES_CLIENTS (UINT64_C(1) << 6)

// The library's fault model. It limits the faults of random runs, and never the rules.
typedef struct ww_model {
  // Faults that the library's manual rules out.
  ww_faults excludes;
  // The allowed numbers of initial voters. Default: all.
  const int64_t *cluster_sizes;
  size_t cluster_sizes_count;
  // The shortest election timeout with which it works if a message takes one tick. Above 10, each
  // tick of a test is several ticks of the adapter.
  int64_t election_timeout_ticks_min;
} ww_model;

typedef struct ww_setting_range {
  // Letters and digits, such as `asyncWrites`.
  const char *name;
  // The lowest value. A switch goes from 0 to 1.
  int64_t min;
  // The highest value.
  int64_t max;
  // The default value.
  int64_t usual;
  // All nodes must have the same value, for the life of the cluster.
  bool shared;
  // Only scenarios change it. Random runs keep the default.
  bool scripted;
} ww_setting_range;

// The values of options that cannot be changed.
typedef struct ww_fixed {
  // Default: off.
  bool pre_vote;
  // Default: off.
  bool check_quorum;
  // Whether a new leader appends a no-op. Default: on. If declared `true`, each term of a test's
  // initial logs also begins with a no-op.
  bool has_no_op;
  bool no_op;
  // Whether even a change of one voter is joint. Default: off.
  bool joint_consensus;
} ww_fixed;

typedef enum ww_contract_configuration {
  WW_CONFIGURATION_APPEND = 1,
  WW_CONFIGURATION_APPLY = 2,
} ww_contract_configuration;

typedef enum ww_contract_applies {
  WW_APPLIES_AFTER_WRITE = 1,
  WW_APPLIES_DURING_WRITE = 2,
} ww_contract_applies;

typedef enum ww_contract_removed_leader {
  WW_REMOVED_LEADER_STEPS_DOWN = 1,
  WW_REMOVED_LEADER_STEPS_DOWN_LATER = 2,
  WW_REMOVED_LEADER_KEEPS_LEADING = 3,
} ww_contract_removed_leader;

typedef enum ww_contract_removed_nodes {
  WW_REMOVED_NODES_NOT_TOLD = 1,
  WW_REMOVED_NODES_TOLD = 2,
  WW_REMOVED_NODES_STOPPED_BY_HOST = 3,
} ww_contract_removed_nodes;

typedef enum ww_contract_ids {
  WW_IDS_REUSABLE = 1,
  WW_IDS_NEVER_REUSED = 2,
} ww_contract_ids;

typedef enum ww_contract_demotions {
  WW_DEMOTIONS_POSSIBLE = 1,
  WW_DEMOTIONS_IMPOSSIBLE = 2,
} ww_contract_demotions;

typedef enum ww_contract_commit_quorum {
  WW_COMMIT_QUORUM_MAJORITY = 1,
  WW_COMMIT_QUORUM_HALF = 2,
} ww_contract_commit_quorum;

typedef enum ww_contract_joiners {
  WW_JOINERS_FIRST_MEMBERS = 1,
  WW_JOINERS_EMPTY = 2,
} ww_contract_joiners;

typedef enum ww_contract_first_entry {
  WW_FIRST_ENTRY_NONE = 1,
  WW_FIRST_ENTRY_MEMBERS = 2,
} ww_contract_first_entry;

typedef enum ww_contract_first_leader {
  WW_FIRST_LEADER_ELECTED = 1,
  WW_FIRST_LEADER_FOUNDER = 2,
} ww_contract_first_leader;

typedef enum ww_contract_snapshots {
  WW_SNAPSHOTS_HOST = 1,
  WW_SNAPSHOTS_LIBRARY = 2,
} ww_contract_snapshots;

typedef enum ww_contract_terms {
  WW_TERMS_PLAIN = 1,
  WW_TERMS_MAPPED = 2,
} ww_contract_terms;

// Design choices that Raft leaves open, which the checks follow.
typedef struct ww_contract {
  // When a configuration takes effect. Default `apply`.
  ww_contract_configuration configuration;
  // Whether a node may apply entries that it is still writing. Default `after-write`.
  ww_contract_applies applies;
  // What a leader does once its removal is committed. If it keeps leading, Whitewater stops it.
  // Default `steps-down`.
  ww_contract_removed_leader removed_leader;
  // Whether a leader replicates to a removed node until the node learns of its removal.
  // `stopped-by-host`: it does not, and the library's manual tells the host to stop that node.
  // Default `not-told`.
  ww_contract_removed_nodes removed_nodes;
  // Whether a removed node can be added again. Default `reusable`.
  ww_contract_ids ids;
  // Whether a voter can become a learner. Default `possible`.
  ww_contract_demotions demotions;
  // With `half`, 2 of 4 voters commit, while an election needs 3. Default `majority`.
  ww_contract_commit_quorum commit_quorum;
  // Whether a joining node starts with the initial configuration. Default `first-members`, or
  // `empty` with a `firstEntry`.
  ww_contract_joiners joiners;
  // With `members`, each initial node bootstraps by writing a `configuration` entry at index 1, in
  // its first answer to `start`. Default `none`.
  ww_contract_first_entry first_entry;
  // With `founder`, the initial voter with the lowest id leads term 1 without votes when it starts
  // with an empty disk. No other node may win that term. Default `elected`.
  ww_contract_first_leader first_leader;
  // Who decides when to take a snapshot and to compact. Default `host`.
  ww_contract_snapshots snapshots;
  // With `mapped`, a term of the library can have several leaders, and the adapter reports a
  // separate term for each. Default `plain`.
  ww_contract_terms terms;
  // If a node sends a peer one request at a time: its longest wait for a response, with back-off,
  // in minimum election timeouts, rounded up.
  int64_t rpc_timeout;
  // If the library ignores `heartbeatTicks`: the fewest heartbeats per minimum election timeout.
  int64_t heartbeats_per_timeout;
} ww_contract;

typedef struct ww_operation {
  // Letters and digits, such as `reloadConfig`.
  const char *name;
  // The lowest value of its number. Default 0.
  int64_t min;
  // The highest value. Without it, the operation takes no number.
  int64_t max;
  // Only scenarios call it, and random runs do not.
  bool scripted;
} ww_operation;

typedef struct ww_addition {
  // What the adapter has gained: the name of a setting, the capability `shutdown`, or a capability
  // that ends in `-errors`.
  const char *name;
  // The first edition whose random runs draw it, such as `0.9`.
  const char *edition;
} ww_addition;

typedef uint64_t ww_reports;
#define WW_REPORTS_STATUS (UINT64_C(1) << 0)
#define WW_REPORTS_MESSAGES (UINT64_C(1) << 1)
#define WW_REPORTS_WRITES (UINT64_C(1) << 2)

typedef enum ww_evidence {
  WW_FAIL_ON_OUTCOME = 1,
  WW_FAIL_ON_ACT = 2,
  WW_FAIL_ON_CONVENTION = 3,
} ww_evidence;

typedef uint64_t ww_capabilities;
#define WW_CAN_CAMPAIGN (UINT64_C(1) << 0)
#define WW_CAN_TIMEOUTS (UINT64_C(1) << 1)
#define WW_CAN_CHANGES (UINT64_C(1) << 2)
#define WW_CAN_JOINT_CONSENSUS (UINT64_C(1) << 3)
#define WW_CAN_LEARNERS (UINT64_C(1) << 4)
#define WW_CAN_TRANSFER (UINT64_C(1) << 5)
#define WW_CAN_READS (UINT64_C(1) << 6)
#define WW_CAN_SNAPSHOTS (UINT64_C(1) << 7)
#define WW_CAN_CONCURRENT_WRITES (UINT64_C(1) << 8)
#define WW_CAN_PROGRESS (UINT64_C(1) << 9)
#define WW_CAN_FORCED_CAMPAIGNS (UINT64_C(1) << 10)
#define WW_CAN_STEP_DOWN (UINT64_C(1) << 11)
#define WW_CAN_FORGET_LEADER (UINT64_C(1) << 12)
#define WW_CAN_LEASE_READS (UINT64_C(1) << 13)
#define WW_CAN_CHANGING_OPTIONS (UINT64_C(1) << 14)
#define WW_CAN_EXACT_LEADER (UINT64_C(1) << 15)
#define WW_CAN_EXACT_SNAPSHOTS (UINT64_C(1) << 16)
#define WW_CAN_STALLED_DISKS (UINT64_C(1) << 17)
#define WW_CAN_PROBING_HEARTBEATS (UINT64_C(1) << 18)
#define WW_CAN_PROMPT_ANSWERS (UINT64_C(1) << 19)
#define WW_CAN_STEADY_QUORUM_CHECKS (UINT64_C(1) << 20)
#define WW_CAN_LOST_MESSAGES (UINT64_C(1) << 21)
#define WW_CAN_EXPLICIT_JOINT (UINT64_C(1) << 22)
#define WW_CAN_SLOW_APPLY (UINT64_C(1) << 23)
#define WW_CAN_DURABLE_STATE_MACHINE (UINT64_C(1) << 24)
#define WW_CAN_WRITE_ERRORS (UINT64_C(1) << 25)
#define WW_CAN_READ_ERRORS (UINT64_C(1) << 26)
#define WW_CAN_UNREACHABLE_PEERS (UINT64_C(1) << 27)
#define WW_CAN_ABORTED_TRANSFERS (UINT64_C(1) << 28)
#define WW_CAN_LATE_WRITE_ERRORS (UINT64_C(1) << 29)
#define WW_CAN_SNAPSHOT_ERRORS (UINT64_C(1) << 30)
#define WW_CAN_SHUTDOWN (UINT64_C(1) << 31)
#define WW_CAN_START_ERRORS (UINT64_C(1) << 32)
#define WW_CAN_REPORTED_CONFIGURATION (UINT64_C(1) << 33)

typedef uint64_t ww_supported_options;
#define WW_OPTION_ELECTION_TIMEOUT_TICKS_MAX (UINT64_C(1) << 0)
#define WW_OPTION_PRE_VOTE (UINT64_C(1) << 1)
#define WW_OPTION_CHECK_QUORUM (UINT64_C(1) << 2)
#define WW_OPTION_BATCH_SIZE_MAX (UINT64_C(1) << 3)
#define WW_OPTION_INFLIGHT_MAX (UINT64_C(1) << 4)
#define WW_OPTION_NO_OP (UINT64_C(1) << 5)
#define WW_OPTION_JOINT_CONSENSUS (UINT64_C(1) << 6)
#define WW_OPTION_BATCH_ENTRIES_MAX (UINT64_C(1) << 7)
#define WW_OPTION_SNAPSHOT_CHUNK_SIZE (UINT64_C(1) << 8)
#define WW_OPTION_LEASE_READS (UINT64_C(1) << 9)
#define WW_OPTION_LEASE_DRIFT_PERCENT (UINT64_C(1) << 10)

typedef enum ww_write_order {
  WW_WRITE_ORDER_ATOMIC = 1,
  WW_WRITE_ORDER_ENTRIES_FIRST = 2,
  WW_WRITE_ORDER_STATE_FIRST = 3,
  WW_WRITE_ORDER_ANY = 4,
} ww_write_order;

// The answer to `hello`.
typedef struct ww_about {
  // The version of the protocol, which is 5. Older adapters name a lower one.
  int64_t protocol;
  // The name of the library, such as `etcd raft`.
  const char *name;
  // Its exact version.
  const char *version;
  // What the adapter reports beyond a black box. Default: all three.
  ww_reports reports;
  // The weakest evidence that fails a test, unless `--fail-on` is given. Default `act`.
  ww_evidence fail_on;
  // Rules that the library breaks safely, each with the reason.
  const ww_waiver *waivers;
  size_t waivers_count;
  // Timing rules for which the library needs longer. They fail after that.
  const ww_bound *bounds;
  size_t bounds_count;
  // Where `pause` can pause goroutines. The kits for `lab` and for Go servers list them.
  const ww_places *places;
  size_t places_count;
  // The library reads the time of day, so `start` should have `clock`.
  bool wants_clock;
  // The adapter simulates a server's sockets and files, so `start` should have `choices`.
  bool wants_choices;
  // The library's fault model. It limits the faults of random runs, and never the rules.
  const ww_model *model;
  // Its capabilities. Tests that need others are skipped.
  ww_capabilities can;
  // The options that it supports, besides `electionTimeoutTicksMin` and `heartbeatTicks`.
  ww_supported_options options;
  // The library's own settings. Tests choose them, and random runs vary them.
  const ww_setting_range *settings;
  size_t settings_count;
  // The order in which a host may store the parts of one write. Default `atomic`.
  ww_write_order write_order;
  // The values of options that cannot be changed.
  const ww_fixed *fixed;
  // Design choices that Raft leaves open, which the checks follow.
  const ww_contract *contract;
  // What makes syncs that the adapter cannot see, such as `RocksDB`. Durability is then not
  // checked.
  const char *unseen_syncs;
  // The library's own calls, which tests make with `operate`.
  const ww_operation *operations;
  size_t operations_count;
  // What random runs of earlier editions leave out.
  const ww_addition *added;
  size_t added_count;
  // The library requires that all nodes' snapshots at one index have the same `data`.
  bool identical_snapshots;
} ww_about;

typedef enum ww_role {
  WW_ROLE_FOLLOWER = 1,
  WW_ROLE_PRE_CANDIDATE = 2,
  WW_ROLE_CANDIDATE = 3,
  WW_ROLE_LEADER = 4,
} ww_role;

// A node's Raft state. Report it in the answer to `start`, and after each change. With
// `reported-configuration`, `members` is the configuration that the node uses.
typedef struct ww_status {
  ww_role role;
  // The current term.
  int64_t term;
  // Its vote in this term, or -1.
  int64_t vote;
  // The leader that it knows, or -1. It may be from an earlier term.
  int64_t leader;
  // Its commit index.
  int64_t commit;
  // A configuration.
  const ww_members *members;
} ww_status;

// A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
// is stored with the next one.
typedef struct ww_write {
  // They replace the log from their first index on.
  const ww_entry *entries;
  size_t entries_count;
  // A snapshot, which replaces the start of the log.
  const ww_snapshot *snapshot;
  // The received `snapshot` does not replace the log.
  bool keeps_log;
  // An offered snapshot that the library now stores.
  const ww_snapshot *taken;
  // Removes the entries from this index on.
  int64_t truncate;
  // Removes the entries up to this index. A snapshot must cover them.
  int64_t compact;
  // The stored term. Default: that of the latest status.
  bool has_term;
  int64_t term;
  // The stored vote, or -1. Default: that of the latest status.
  bool has_vote;
  int64_t vote;
  // Anything else to store. It replaces the previous `state`.
  const char *state;
  // If `reports` lacks `writes`: `state` as it is when only a part of this write is on disk. The
  // node restarts with it after a crash that comes while this is the oldest pending write.
  const char *partial_state;
  // It leaves the log and the state machine in memory as they are.
  bool disk_only;
} ww_write;

typedef enum ww_message_kind {
  WW_MESSAGE_PRE_VOTE_REQUEST = 1,
  WW_MESSAGE_PRE_VOTE_RESPONSE = 2,
  WW_MESSAGE_VOTE_REQUEST = 3,
  WW_MESSAGE_VOTE_RESPONSE = 4,
  WW_MESSAGE_APPEND_REQUEST = 5,
  WW_MESSAGE_APPEND_RESPONSE = 6,
  WW_MESSAGE_SNAPSHOT_REQUEST = 7,
  WW_MESSAGE_SNAPSHOT_RESPONSE = 8,
  WW_MESSAGE_TIMEOUT_NOW = 9,
  WW_MESSAGE_READ_REQUEST = 10,
  WW_MESSAGE_READ_RESPONSE = 11,
  WW_MESSAGE_OTHER = 12,
} ww_message_kind;

// A message to another node. Everything but `to` and `body` is for checks and diagrams.
typedef struct ww_message {
  // A heartbeat is an append-request, and a message that Raft does not have is `other`.
  ww_message_kind kind;
  // The receiver.
  int64_t to;
  // The term it carries.
  int64_t term;
  // vote-request: lastLogIndex. append-request: prevLogIndex. append-response: the last matching
  // index, or the rejected index. snapshot-request: lastIncludedIndex.
  int64_t index;
  // The term of the entry at `index`.
  int64_t log_term;
  // append-request: the number of entries.
  int64_t entries;
  // append-request: leaderCommit.
  int64_t commit;
  // Whether a response is a rejection.
  bool refused;
  // vote-request: whether a leadership transfer caused it.
  bool forced;
  // append-response: `index` and `logTerm` only name the last entry, which is an acknowledgement
  // if the leader has that entry.
  bool log_end;
  // other: the library's name for it.
  const char *name;
  // The message itself, such as JSON or base64. The receiver gets it unchanged.
  ww_bytes body;
} ww_message;

typedef struct ww_read {
  // The `request` of the call.
  const char *request;
  // The read may be answered once this entry is applied. Ignored if `reports` lacks `writes`.
  int64_t index;
} ww_read;

typedef enum ww_failed_call {
  WW_FAILED_CALL_PROPOSE = 1,
  WW_FAILED_CALL_READ = 2,
  WW_FAILED_CALL_CHANGE = 3,
} ww_failed_call;

typedef struct ww_failed {
  ww_failed_call call;
  // The `data` of the call `propose`, or the `request` of the other two.
  const char *request;
  // The library's reason.
  const char *why;
} ww_failed;

typedef struct ww_progress {
  // The peer.
  int64_t id;
  // Its matchIndex.
  int64_t match;
  // Its nextIndex.
  int64_t next;
} ww_progress;

typedef struct ww_frame {
  // Its name, which must be the same in every run and build.
  const char *function;
  // The path of its source.
  const char *file;
  // From 1, or 0 if it is unknown.
  int64_t line;
} ww_frame;

typedef enum ww_stack_at {
  WW_STACK_AT_SEND = 1,
  WW_STACK_AT_STORE = 2,
  WW_STACK_AT_APPLY = 3,
  WW_STACK_AT_PANIC = 4,
} ww_stack_at;

// Where the library was when it called the adapter, or panicked.
typedef struct ww_stack {
  ww_stack_at at;
  // Innermost first, without those of the runtime, the kit and the adapter.
  const ww_frame *frames;
  size_t frames_count;
} ww_stack;

typedef struct ww_paused {
  // As in `pause`.
  const char *place;
  // Its line and function, and their callers.
  const char *where;
  // False if it goes on.
  bool waits;
} ww_paused;

// The parts of a `panic` that the adapter itself has detected.
typedef struct ww_diagnosis {
  // Such as `deadlock`.
  const char *kind;
  // What is wrong, without the kind.
  const char *message;
  // Such as `raft.go:12`.
  const char *place;
} ww_diagnosis;

// Like a write, but only in memory.
typedef struct ww_memory_change {
  // They replace the log from their first index on.
  const ww_entry *entries;
  size_t entries_count;
  // A snapshot, which replaces the start of the log.
  const ww_snapshot *snapshot;
  // The received `snapshot` does not replace the log.
  bool keeps_log;
  // Removes the entries from this index on.
  int64_t truncate;
  // Removes the entries up to this index. A snapshot must cover them.
  int64_t compact;
} ww_memory_change;

// A committed configuration that the node uses before it applies its entry again.
typedef struct ww_stored_members {
  // The index of its entry.
  int64_t index;
  // A configuration.
  ww_members members;
} ww_stored_members;

// The library's shutdown has returned. Report it again whenever `open` changes.
typedef struct ww_shut_down {
  // How many of the calls `propose`, `read` and `change` still wait for it.
  int64_t open;
} ww_shut_down;

typedef enum ww_raised_access {
  WW_RAISED_ACCESS_WRITE = 1,
  WW_RAISED_ACCESS_READ = 2,
  WW_RAISED_ACCESS_SAVE = 3,
  WW_RAISED_ACCESS_LOAD = 4,
} ww_raised_access;

typedef struct ww_raised {
  ww_raised_access access;
} ww_raised;

typedef struct ww_own_value {
  // A letter, and then up to 39 letters, digits or underscores.
  const char *name;
  // Empty for none. Conditions compare a text such as `12` as a number.
  const char *value;
} ww_own_value;

typedef struct ww_returned {
  // The `request` of the call `operate`.
  const char *request;
  // The library's error, if the operation has failed.
  const char *error;
} ww_returned;

typedef struct ww_violation {
  // Up to 60 small letters, digits and hyphens, such as `applies-in-order`.
  const char *rule;
  // What is wrong.
  const char *message;
  // Where it was noticed, innermost first, with the adapter's frames.
  const ww_frame *frames;
  size_t frames_count;
} ww_violation;

// The library's output. Omit empty fields.
typedef struct ww_output {
  // A node's Raft state. Report it in the answer to `start`, and after each change. With
  // `reported-configuration`, `members` is the configuration that the node uses.
  const ww_status *status;
  // Replaces `status` if its commit index and `committed` hold only once all pending writes are
  // durable.
  const ww_status *status_after_write;
  // A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
  // is stored with the next one.
  const ww_write *write;
  // Messages to send now.
  const ww_message *messages;
  size_t messages_count;
  // Messages to send once all pending writes are durable, including any in this answer.
  const ww_message *messages_after_write;
  size_t messages_after_write_count;
  // Entries to apply now, in order, each once.
  const ww_entry *committed;
  size_t committed_count;
  // If `reports` lacks `writes`: the commands that the library applies now, in order.
  const char *const *applied;
  size_t applied_count;
  // If `reports` lacks `writes`: all commands in a snapshot that the library has loaded. `applied`
  // follows them.
  const char *const *restored;
  size_t restored_count;
  // The `data` of each `propose` that the library now reports to its client as committed.
  const char *const *confirmed;
  size_t confirmed_count;
  // Confirmed reads, each with its ReadIndex.
  const ww_read *reads;
  size_t reads_count;
  // Earlier calls that the library now rejects, and that never take effect. Omit those whose
  // outcome is unknown.
  const ww_failed *failed;
  size_t failed_count;
  // A leader's matchIndex and nextIndex for each peer. Report all whenever one changes.
  const ww_progress *progress;
  size_t progress_count;
  // The library asks for a snapshot. The call `snapshot` follows.
  bool wants_snapshot;
  // The leader has aborted a transfer, and still leads.
  bool transfer_aborted;
  // Why the library shuts the node down: after an error from `failStorage`, or after its removal.
  const char *stopped;
  // Lines that the node has logged or printed. Whitewater reads them even if the answer has
  // `panic`.
  const char *const *log;
  size_t log_count;
  // The library's own description of its state, if it has changed.
  const char *view;
  // Why the library rejected the call, without changing anything. If it rejects `start`, the test
  // is skipped, or fails if a member cannot restart.
  const char *refused;
  // The message of the library's panic or exception. Whitewater stops the node.
  const char *panic;
  // The message, file and line of a failure in the adapter's own code.
  const char *adapter_error;
  // The library's stack at a `panic`, and others if `start` had `stacks`.
  const ww_stack *stacks;
  size_t stacks_count;
  // Goroutines that begin to wait at a place, or go on.
  const ww_paused *paused;
  size_t paused_count;
  // The parts of a `panic` that the adapter itself has detected.
  const ww_diagnosis *diagnosis;
  // Changes that leave the disk as it is, in order, and before `write`.
  const ww_memory_change *memory;
  size_t memory_count;
  // A committed configuration that the node uses before it applies its entry again.
  const ww_stored_members *stored_members;
  // The library's shutdown has returned. Report it again whenever `open` changes.
  const ww_shut_down *shut_down;
  // The errors from `failStorage` that have reached the library. Whitewater reads them even if the
  // answer has `stopped`.
  const ww_raised *raised;
  size_t raised_count;
  // Values that conditions read as `NODE.own.NAME`. Each holds until its name is reported again.
  const ww_own_value *own;
  size_t own_count;
  // Operations that have ended. One that is `refused` has ended too.
  const ww_returned *returned;
  size_t returned_count;
  // The adapter's own rules that the node has broken. Reports put `adapter-` before each name.
  const ww_violation *violations;
  size_t violations_count;
} ww_output;

typedef enum ww_call_name {
  WW_CALL_HELLO = 1,
  WW_CALL_START = 2,
  WW_CALL_STOP = 3,
  WW_CALL_TICK = 4,
  WW_CALL_STEP = 5,
  WW_CALL_WRITTEN = 6,
  WW_CALL_PROPOSE = 7,
  WW_CALL_READ = 8,
  WW_CALL_CHANGE = 9,
  WW_CALL_TRANSFER = 10,
  WW_CALL_CAMPAIGN = 11,
  WW_CALL_STEP_DOWN = 12,
  WW_CALL_FORGET_LEADER = 13,
  WW_CALL_CONFIGURE = 14,
  WW_CALL_TIMEOUT = 15,
  WW_CALL_SNAPSHOT = 16,
  WW_CALL_COMPACT = 17,
  WW_CALL_DELIVERED = 18,
  WW_CALL_LOST = 19,
  WW_CALL_UNREACHABLE = 20,
  WW_CALL_APPLY = 21,
  WW_CALL_FAIL_STORAGE = 22,
  WW_CALL_PAUSE = 23,
  WW_CALL_SHUTDOWN = 24,
  WW_CALL_OPERATE = 25,
} ww_call_name;

typedef enum ww_joint {
  WW_JOINT_STAY = 1,
  WW_JOINT_LEAVE = 2,
} ww_joint;

typedef enum ww_access {
  WW_ACCESS_WRITE = 1,
  WW_ACCESS_READ = 2,
  WW_ACCESS_SAVE = 3,
  WW_ACCESS_LOAD = 4,
} ww_access;

typedef enum ww_call_when {
  WW_CALL_WHEN_LATE = 1,
  WW_CALL_WHEN_STORED = 2,
} ww_call_when;

typedef enum ww_call_goroutines {
  WW_CALL_GOROUTINES_NEXT = 1,
  WW_CALL_GOROUTINES_ALL = 2,
  WW_CALL_GOROUTINES_NONE = 3,
} ww_call_goroutines;

// Any call. The fields of other calls are 0.
typedef struct ww_call {
  ww_call_name call;
  // The version of the protocol.
  int64_t protocol;
  // The handle by which later calls name this node. Always new.
  int64_t node;
  // Its id in configurations, votes and messages.
  int64_t id;
  // The seed of all its random choices. Below 2^31.
  int64_t seed;
  // The settings of the test. Times are in ticks. Ignore those that `hello` did not list.
  const ww_options *options;
  // A configuration.
  const ww_members *members;
  // The stored term; 0 at first.
  int64_t term;
  // The stored vote, or -1.
  int64_t vote;
  // The commit index stored with the last write.
  int64_t commit;
  // A snapshot, which replaces the start of the log.
  const ww_snapshot *snapshot;
  const ww_entry *entries;
  size_t entries_count;
  // The last durable `write.state`.
  const char *state;
  // The position of a durable state machine that is ahead of the snapshot. Report only later
  // entries as committed.
  const ww_applied *applied;
  // A value for each setting in `hello`.
  const ww_setting_value *settings;
  size_t settings_count;
  // The calls `pause` that are in effect.
  const ww_pauses *pauses;
  size_t pauses_count;
  // What its clock shows, in ticks, with downtime. Needs `choices`, or `wantsClock`.
  int64_t clock;
  // How the node's runtime behaves. Needs `wantsChoices`.
  const ww_choices *choices;
  // The node is not an initial member, so it must not bootstrap.
  bool joins;
  // `log` and `view` will be shown. It must change nothing else.
  bool verbose;
  // `stacks` will be shown. It must change nothing else.
  bool stacks;
  // The calls `failStorage` that are in effect before the library first uses its storage.
  const ww_failing *failing;
  size_t failing_count;
  const int64_t *nodes;
  size_t nodes_count;
  // How many ticks, at least 1.
  int64_t count;
  // The `body` of a message to this node.
  ww_bytes body;
  // A command.
  const char *data;
  // The id of the read, for `reads`.
  const char *request;
  // A leader with a lease may confirm it at once.
  bool lease;
  // `stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and
  // ignore `members`.
  ww_joint joint;
  // The next leader.
  int64_t to;
  // Skip pre-vote and leader stickiness, as after a TimeoutNow.
  bool force;
  // The length of the current election timeout. 0: expired.
  int64_t ticks;
  // The last entry to remove. The snapshot covers it.
  int64_t index;
  // Whether the snapshot-request reached it.
  bool arrived;
  // The receiver is down, and its machine refused the connection. Needs `choices` in `start`, but
  // not `lost-messages`.
  bool refused;
  // The last index that may be applied, or -1 for no limit.
  int64_t limit;
  ww_access access;
  // Delays the error of a `write`: report a write, and give the library the error at its
  // `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the
  // library's write, so it is stored despite the error.
  ww_call_when when;
  // One of `places` in `hello`.
  const char *place;
  // Which of them wait there. With `none`, those that wait go on.
  ww_call_goroutines goroutines;
  // One of `operations` in `hello`.
  const char *name;
  // Within its range, or 0 if it takes no number.
  int64_t value;
} ww_call;

// NOLINTEND(clang-analyzer-optin.performance.Padding)
#endif
