// The protocol's calls and answers. Generated from its schema: do not edit.
// clang-format off
#include "codec.h"

static const ww_field options_fields[] = {
  {"electionTimeoutTicksMin", true, WW_VALUE, WW_INTEGER, offsetof(ww_options, election_timeout_ticks_min), 0, NULL, NULL},
  {"electionTimeoutTicksMax", true, WW_VALUE, WW_INTEGER, offsetof(ww_options, election_timeout_ticks_max), 0, NULL, NULL},
  {"heartbeatTicks", true, WW_VALUE, WW_INTEGER, offsetof(ww_options, heartbeat_ticks), 0, NULL, NULL},
  {"preVote", true, WW_VALUE, WW_BOOLEAN, offsetof(ww_options, pre_vote), 0, NULL, NULL},
  {"checkQuorum", true, WW_VALUE, WW_BOOLEAN, offsetof(ww_options, check_quorum), 0, NULL, NULL},
  {"batchSizeMax", true, WW_VALUE, WW_INTEGER, offsetof(ww_options, batch_size_max), 0, NULL, NULL},
  {"inflightMax", true, WW_VALUE, WW_INTEGER, offsetof(ww_options, inflight_max), 0, NULL, NULL},
  {"noOp", false, WW_FLAGGED, WW_BOOLEAN, offsetof(ww_options, no_op), offsetof(ww_options, has_no_op), NULL, NULL},
  {"jointConsensus", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_options, joint_consensus), 0, NULL, NULL},
  {"batchEntriesMax", false, WW_VALUE, WW_INTEGER, offsetof(ww_options, batch_entries_max), 0, NULL, NULL},
  {"snapshotChunkSize", false, WW_VALUE, WW_INTEGER, offsetof(ww_options, snapshot_chunk_size), 0, NULL, NULL},
  {"leaseReads", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_options, lease_reads), 0, NULL, NULL},
  {"leaseDriftPercent", false, WW_VALUE, WW_INTEGER, offsetof(ww_options, lease_drift_percent), 0, NULL, NULL},
};
WW_TYPE(options);

static const ww_field members_fields[] = {
  {"voters", true, WW_LIST, WW_INTEGER, offsetof(ww_members, voters), offsetof(ww_members, voters_count), NULL, NULL},
  {"outgoing", false, WW_LIST, WW_INTEGER, offsetof(ww_members, outgoing), offsetof(ww_members, outgoing_count), NULL, NULL},
  {"learners", false, WW_LIST, WW_INTEGER, offsetof(ww_members, learners), offsetof(ww_members, learners_count), NULL, NULL},
  {"staysJoint", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_members, stays_joint), 0, NULL, NULL},
};
WW_TYPE(members);

static const ww_field snapshot_fields[] = {
  {"index", true, WW_VALUE, WW_INTEGER, offsetof(ww_snapshot, index), 0, NULL, NULL},
  {"term", true, WW_VALUE, WW_INTEGER, offsetof(ww_snapshot, term), 0, NULL, NULL},
  {"members", true, WW_VALUE, WW_STRUCT, offsetof(ww_snapshot, members), 0, NULL, &ww_members_type},
  {"data", true, WW_VALUE, WW_STRING, offsetof(ww_snapshot, data), 0, NULL, NULL},
  {"extra", false, WW_VALUE, WW_STRING, offsetof(ww_snapshot, extra), 0, NULL, NULL},
};
WW_TYPE(snapshot);

static const char *const entry_kind_words[] = {
  "no-op", "configuration", NULL,
};
static const ww_field entry_fields[] = {
  {"index", true, WW_VALUE, WW_INTEGER, offsetof(ww_entry, index), 0, NULL, NULL},
  {"term", true, WW_VALUE, WW_INTEGER, offsetof(ww_entry, term), 0, NULL, NULL},
  {"kind", false, WW_VALUE, WW_WORD, offsetof(ww_entry, kind), 0, entry_kind_words, NULL},
  {"data", false, WW_VALUE, WW_STRING, offsetof(ww_entry, data), 0, NULL, NULL},
  {"members", false, WW_POINTER, WW_STRUCT, offsetof(ww_entry, members), 0, NULL, &ww_members_type},
};
WW_TYPE(entry);

static const ww_field applied_fields[] = {
  {"index", true, WW_VALUE, WW_INTEGER, offsetof(ww_applied, index), 0, NULL, NULL},
  {"members", true, WW_VALUE, WW_STRUCT, offsetof(ww_applied, members), 0, NULL, &ww_members_type},
};
WW_TYPE(applied);

static const ww_field setting_value_fields[] = {
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_setting_value, name), 0, NULL, NULL},
  {"value", true, WW_VALUE, WW_INTEGER, offsetof(ww_setting_value, value), 0, NULL, NULL},
};
WW_TYPE(setting_value);

static const char *const pauses_goroutines_words[] = {
  "next", "all", "none", NULL,
};
static const ww_field pauses_fields[] = {
  {"place", true, WW_VALUE, WW_STRING, offsetof(ww_pauses, place), 0, NULL, NULL},
  {"goroutines", true, WW_VALUE, WW_WORD, offsetof(ww_pauses, goroutines), 0, pauses_goroutines_words, NULL},
};
WW_TYPE(pauses);

static const ww_field choices_fields[] = {
  {"interleavesIo", true, WW_VALUE, WW_BOOLEAN, offsetof(ww_choices, interleaves_io), 0, NULL, NULL},
  {"splitsStreams", true, WW_VALUE, WW_BOOLEAN, offsetof(ww_choices, splits_streams), 0, NULL, NULL},
};
WW_TYPE(choices);

static const char *const failing_access_words[] = {
  "write", "read", "save", "load", NULL,
};
static const char *const failing_when_words[] = {
  "late", "stored", NULL,
};
static const ww_field failing_fields[] = {
  {"access", true, WW_VALUE, WW_WORD, offsetof(ww_failing, access), 0, failing_access_words, NULL},
  {"when", false, WW_VALUE, WW_WORD, offsetof(ww_failing, when), 0, failing_when_words, NULL},
};
WW_TYPE(failing);

static const ww_field waiver_fields[] = {
  {"rule", true, WW_VALUE, WW_STRING, offsetof(ww_waiver, rule), 0, NULL, NULL},
  {"reason", true, WW_VALUE, WW_STRING, offsetof(ww_waiver, reason), 0, NULL, NULL},
};
WW_TYPE(waiver);

static const ww_field bound_fields[] = {
  {"rule", true, WW_VALUE, WW_STRING, offsetof(ww_bound, rule), 0, NULL, NULL},
  {"timeouts", true, WW_VALUE, WW_INTEGER, offsetof(ww_bound, timeouts), 0, NULL, NULL},
  {"reason", true, WW_VALUE, WW_STRING, offsetof(ww_bound, reason), 0, NULL, NULL},
};
WW_TYPE(bound);

static const ww_field places_fields[] = {
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_places, name), 0, NULL, NULL},
  {"where", true, WW_VALUE, WW_STRING, offsetof(ww_places, where), 0, NULL, NULL},
};
WW_TYPE(places);

static const char *const faults_words[] = {
  "reordering", "duplication", "mixed-options", "disk-faults", "timing-faults", "crashes",
  "clients", NULL,
};
static const ww_field model_fields[] = {
  {"excludes", false, WW_VALUE, WW_WORDS, offsetof(ww_model, excludes), 0, faults_words, NULL},
  {"clusterSizes", false, WW_LIST, WW_INTEGER, offsetof(ww_model, cluster_sizes), offsetof(ww_model, cluster_sizes_count), NULL, NULL},
  {"electionTimeoutTicksMin", false, WW_VALUE, WW_INTEGER, offsetof(ww_model, election_timeout_ticks_min), 0, NULL, NULL},
};
WW_TYPE(model);

static const ww_field setting_range_fields[] = {
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_setting_range, name), 0, NULL, NULL},
  {"min", true, WW_VALUE, WW_INTEGER, offsetof(ww_setting_range, min), 0, NULL, NULL},
  {"max", true, WW_VALUE, WW_INTEGER, offsetof(ww_setting_range, max), 0, NULL, NULL},
  {"usual", true, WW_VALUE, WW_INTEGER, offsetof(ww_setting_range, usual), 0, NULL, NULL},
  {"shared", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_setting_range, shared), 0, NULL, NULL},
  {"scripted", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_setting_range, scripted), 0, NULL, NULL},
};
WW_TYPE(setting_range);

static const ww_field fixed_fields[] = {
  {"preVote", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_fixed, pre_vote), 0, NULL, NULL},
  {"checkQuorum", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_fixed, check_quorum), 0, NULL, NULL},
  {"noOp", false, WW_FLAGGED, WW_BOOLEAN, offsetof(ww_fixed, no_op), offsetof(ww_fixed, has_no_op), NULL, NULL},
  {"jointConsensus", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_fixed, joint_consensus), 0, NULL, NULL},
};
WW_TYPE(fixed);

static const char *const contract_configuration_words[] = {
  "append", "apply", NULL,
};
static const char *const contract_applies_words[] = {
  "after-write", "during-write", NULL,
};
static const char *const contract_removed_leader_words[] = {
  "steps-down", "steps-down-later", "keeps-leading", NULL,
};
static const char *const contract_removed_nodes_words[] = {
  "not-told", "told", "stopped-by-host", NULL,
};
static const char *const contract_ids_words[] = {
  "reusable", "never-reused", NULL,
};
static const char *const contract_demotions_words[] = {
  "possible", "impossible", NULL,
};
static const char *const contract_commit_quorum_words[] = {
  "majority", "half", NULL,
};
static const char *const contract_joiners_words[] = {
  "first-members", "empty", NULL,
};
static const char *const contract_first_entry_words[] = {
  "none", "members", NULL,
};
static const char *const contract_first_leader_words[] = {
  "elected", "founder", NULL,
};
static const char *const contract_snapshots_words[] = {
  "host", "library", NULL,
};
static const char *const contract_terms_words[] = {
  "plain", "mapped", NULL,
};
static const ww_field contract_fields[] = {
  {"configuration", false, WW_VALUE, WW_WORD, offsetof(ww_contract, configuration), 0, contract_configuration_words, NULL},
  {"applies", false, WW_VALUE, WW_WORD, offsetof(ww_contract, applies), 0, contract_applies_words, NULL},
  {"removedLeader", false, WW_VALUE, WW_WORD, offsetof(ww_contract, removed_leader), 0, contract_removed_leader_words, NULL},
  {"removedNodes", false, WW_VALUE, WW_WORD, offsetof(ww_contract, removed_nodes), 0, contract_removed_nodes_words, NULL},
  {"ids", false, WW_VALUE, WW_WORD, offsetof(ww_contract, ids), 0, contract_ids_words, NULL},
  {"demotions", false, WW_VALUE, WW_WORD, offsetof(ww_contract, demotions), 0, contract_demotions_words, NULL},
  {"commitQuorum", false, WW_VALUE, WW_WORD, offsetof(ww_contract, commit_quorum), 0, contract_commit_quorum_words, NULL},
  {"joiners", false, WW_VALUE, WW_WORD, offsetof(ww_contract, joiners), 0, contract_joiners_words, NULL},
  {"firstEntry", false, WW_VALUE, WW_WORD, offsetof(ww_contract, first_entry), 0, contract_first_entry_words, NULL},
  {"firstLeader", false, WW_VALUE, WW_WORD, offsetof(ww_contract, first_leader), 0, contract_first_leader_words, NULL},
  {"snapshots", false, WW_VALUE, WW_WORD, offsetof(ww_contract, snapshots), 0, contract_snapshots_words, NULL},
  {"terms", false, WW_VALUE, WW_WORD, offsetof(ww_contract, terms), 0, contract_terms_words, NULL},
  {"rpcTimeout", false, WW_VALUE, WW_INTEGER, offsetof(ww_contract, rpc_timeout), 0, NULL, NULL},
  {"heartbeatsPerTimeout", false, WW_VALUE, WW_INTEGER, offsetof(ww_contract, heartbeats_per_timeout), 0, NULL, NULL},
};
WW_TYPE(contract);

static const ww_field operation_fields[] = {
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_operation, name), 0, NULL, NULL},
  {"min", false, WW_VALUE, WW_INTEGER, offsetof(ww_operation, min), 0, NULL, NULL},
  {"max", false, WW_VALUE, WW_INTEGER, offsetof(ww_operation, max), 0, NULL, NULL},
  {"scripted", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_operation, scripted), 0, NULL, NULL},
};
WW_TYPE(operation);

static const ww_field addition_fields[] = {
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_addition, name), 0, NULL, NULL},
  {"edition", true, WW_VALUE, WW_STRING, offsetof(ww_addition, edition), 0, NULL, NULL},
};
WW_TYPE(addition);

static const char *const reports_words[] = {
  "status", "messages", "writes", NULL,
};
static const char *const evidence_words[] = {
  "outcome", "act", "convention", NULL,
};
static const char *const capabilities_words[] = {
  "campaign", "timeouts", "changes", "joint-consensus", "learners", "transfer", "reads",
  "snapshots", "concurrent-writes", "progress", "forced-campaigns", "step-down", "forget-leader",
  "lease-reads", "changing-options", "exact-leader", "exact-snapshots", "stalled-disks",
  "probing-heartbeats", "prompt-answers", "steady-quorum-checks", "lost-messages",
  "explicit-joint", "slow-apply", "durable-state-machine", "write-errors", "read-errors",
  "unreachable-peers", "aborted-transfers", "late-write-errors", "snapshot-errors", "shutdown",
  "start-errors", "reported-configuration", NULL,
};
static const char *const supported_options_words[] = {
  "electionTimeoutTicksMax", "preVote", "checkQuorum", "batchSizeMax", "inflightMax", "noOp",
  "jointConsensus", "batchEntriesMax", "snapshotChunkSize", "leaseReads", "leaseDriftPercent",
  NULL,
};
static const char *const write_order_words[] = {
  "atomic", "entries-first", "state-first", "any", NULL,
};
static const ww_field about_fields[] = {
  {"protocol", true, WW_VALUE, WW_INTEGER, offsetof(ww_about, protocol), 0, NULL, NULL},
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_about, name), 0, NULL, NULL},
  {"version", true, WW_VALUE, WW_STRING, offsetof(ww_about, version), 0, NULL, NULL},
  {"reports", true, WW_VALUE, WW_WORDS, offsetof(ww_about, reports), 0, reports_words, NULL},
  {"failOn", false, WW_VALUE, WW_WORD, offsetof(ww_about, fail_on), 0, evidence_words, NULL},
  {"waivers", false, WW_LIST, WW_STRUCT, offsetof(ww_about, waivers), offsetof(ww_about, waivers_count), NULL, &ww_waiver_type},
  {"bounds", false, WW_LIST, WW_STRUCT, offsetof(ww_about, bounds), offsetof(ww_about, bounds_count), NULL, &ww_bound_type},
  {"places", false, WW_LIST, WW_STRUCT, offsetof(ww_about, places), offsetof(ww_about, places_count), NULL, &ww_places_type},
  {"wantsClock", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_about, wants_clock), 0, NULL, NULL},
  {"wantsChoices", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_about, wants_choices), 0, NULL, NULL},
  {"model", false, WW_POINTER, WW_STRUCT, offsetof(ww_about, model), 0, NULL, &ww_model_type},
  {"can", true, WW_VALUE, WW_WORDS, offsetof(ww_about, can), 0, capabilities_words, NULL},
  {"options", true, WW_VALUE, WW_WORDS, offsetof(ww_about, options), 0, supported_options_words, NULL},
  {"settings", false, WW_LIST, WW_STRUCT, offsetof(ww_about, settings), offsetof(ww_about, settings_count), NULL, &ww_setting_range_type},
  {"writeOrder", false, WW_VALUE, WW_WORD, offsetof(ww_about, write_order), 0, write_order_words, NULL},
  {"fixed", false, WW_POINTER, WW_STRUCT, offsetof(ww_about, fixed), 0, NULL, &ww_fixed_type},
  {"contract", false, WW_POINTER, WW_STRUCT, offsetof(ww_about, contract), 0, NULL, &ww_contract_type},
  {"unseenSyncs", false, WW_VALUE, WW_STRING, offsetof(ww_about, unseen_syncs), 0, NULL, NULL},
  {"operations", false, WW_LIST, WW_STRUCT, offsetof(ww_about, operations), offsetof(ww_about, operations_count), NULL, &ww_operation_type},
  {"added", false, WW_LIST, WW_STRUCT, offsetof(ww_about, added), offsetof(ww_about, added_count), NULL, &ww_addition_type},
  {"identicalSnapshots", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_about, identical_snapshots), 0, NULL, NULL},
};
WW_TYPE(about);

static const char *const role_words[] = {
  "follower", "pre-candidate", "candidate", "leader", NULL,
};
static const ww_field status_fields[] = {
  {"role", true, WW_VALUE, WW_WORD, offsetof(ww_status, role), 0, role_words, NULL},
  {"term", true, WW_VALUE, WW_INTEGER, offsetof(ww_status, term), 0, NULL, NULL},
  {"vote", true, WW_VALUE, WW_INTEGER, offsetof(ww_status, vote), 0, NULL, NULL},
  {"leader", true, WW_VALUE, WW_INTEGER, offsetof(ww_status, leader), 0, NULL, NULL},
  {"commit", true, WW_VALUE, WW_INTEGER, offsetof(ww_status, commit), 0, NULL, NULL},
  {"members", false, WW_POINTER, WW_STRUCT, offsetof(ww_status, members), 0, NULL, &ww_members_type},
};
WW_TYPE(status);

static const ww_field write_fields[] = {
  {"entries", false, WW_LIST, WW_STRUCT, offsetof(ww_write, entries), offsetof(ww_write, entries_count), NULL, &ww_entry_type},
  {"snapshot", false, WW_POINTER, WW_STRUCT, offsetof(ww_write, snapshot), 0, NULL, &ww_snapshot_type},
  {"keepsLog", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_write, keeps_log), 0, NULL, NULL},
  {"taken", false, WW_POINTER, WW_STRUCT, offsetof(ww_write, taken), 0, NULL, &ww_snapshot_type},
  {"truncate", false, WW_VALUE, WW_INTEGER, offsetof(ww_write, truncate), 0, NULL, NULL},
  {"compact", false, WW_VALUE, WW_INTEGER, offsetof(ww_write, compact), 0, NULL, NULL},
  {"term", false, WW_FLAGGED, WW_INTEGER, offsetof(ww_write, term), offsetof(ww_write, has_term), NULL, NULL},
  {"vote", false, WW_FLAGGED, WW_INTEGER, offsetof(ww_write, vote), offsetof(ww_write, has_vote), NULL, NULL},
  {"state", false, WW_VALUE, WW_STRING, offsetof(ww_write, state), 0, NULL, NULL},
  {"partialState", false, WW_VALUE, WW_STRING, offsetof(ww_write, partial_state), 0, NULL, NULL},
  {"diskOnly", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_write, disk_only), 0, NULL, NULL},
};
WW_TYPE(write);

static const char *const message_kind_words[] = {
  "pre-vote-request", "pre-vote-response", "vote-request", "vote-response", "append-request",
  "append-response", "snapshot-request", "snapshot-response", "timeout-now", "read-request",
  "read-response", "other", NULL,
};
static const ww_field message_fields[] = {
  {"kind", true, WW_VALUE, WW_WORD, offsetof(ww_message, kind), 0, message_kind_words, NULL},
  {"to", true, WW_VALUE, WW_INTEGER, offsetof(ww_message, to), 0, NULL, NULL},
  {"term", true, WW_VALUE, WW_INTEGER, offsetof(ww_message, term), 0, NULL, NULL},
  {"index", false, WW_VALUE, WW_INTEGER, offsetof(ww_message, index), 0, NULL, NULL},
  {"logTerm", false, WW_VALUE, WW_INTEGER, offsetof(ww_message, log_term), 0, NULL, NULL},
  {"entries", false, WW_VALUE, WW_INTEGER, offsetof(ww_message, entries), 0, NULL, NULL},
  {"commit", false, WW_VALUE, WW_INTEGER, offsetof(ww_message, commit), 0, NULL, NULL},
  {"refused", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_message, refused), 0, NULL, NULL},
  {"forced", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_message, forced), 0, NULL, NULL},
  {"logEnd", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_message, log_end), 0, NULL, NULL},
  {"name", false, WW_VALUE, WW_STRING, offsetof(ww_message, name), 0, NULL, NULL},
  {"body", true, WW_VALUE, WW_BYTES, offsetof(ww_message, body), 0, NULL, NULL},
};
WW_TYPE(message);

static const ww_field read_fields[] = {
  {"request", true, WW_VALUE, WW_STRING, offsetof(ww_read, request), 0, NULL, NULL},
  {"index", true, WW_VALUE, WW_INTEGER, offsetof(ww_read, index), 0, NULL, NULL},
};
WW_TYPE(read);

static const char *const failed_call_words[] = {
  "propose", "read", "change", NULL,
};
static const ww_field failed_fields[] = {
  {"call", true, WW_VALUE, WW_WORD, offsetof(ww_failed, call), 0, failed_call_words, NULL},
  {"request", true, WW_VALUE, WW_STRING, offsetof(ww_failed, request), 0, NULL, NULL},
  {"why", true, WW_VALUE, WW_STRING, offsetof(ww_failed, why), 0, NULL, NULL},
};
WW_TYPE(failed);

static const ww_field progress_fields[] = {
  {"id", true, WW_VALUE, WW_INTEGER, offsetof(ww_progress, id), 0, NULL, NULL},
  {"match", true, WW_VALUE, WW_INTEGER, offsetof(ww_progress, match), 0, NULL, NULL},
  {"next", true, WW_VALUE, WW_INTEGER, offsetof(ww_progress, next), 0, NULL, NULL},
};
WW_TYPE(progress);

static const ww_field frame_fields[] = {
  {"function", true, WW_VALUE, WW_STRING, offsetof(ww_frame, function), 0, NULL, NULL},
  {"file", true, WW_VALUE, WW_STRING, offsetof(ww_frame, file), 0, NULL, NULL},
  {"line", true, WW_VALUE, WW_INTEGER, offsetof(ww_frame, line), 0, NULL, NULL},
};
WW_TYPE(frame);

static const char *const stack_at_words[] = {
  "send", "store", "apply", "panic", NULL,
};
static const ww_field stack_fields[] = {
  {"at", true, WW_VALUE, WW_WORD, offsetof(ww_stack, at), 0, stack_at_words, NULL},
  {"frames", true, WW_LIST, WW_STRUCT, offsetof(ww_stack, frames), offsetof(ww_stack, frames_count), NULL, &ww_frame_type},
};
WW_TYPE(stack);

static const ww_field paused_fields[] = {
  {"place", true, WW_VALUE, WW_STRING, offsetof(ww_paused, place), 0, NULL, NULL},
  {"where", true, WW_VALUE, WW_STRING, offsetof(ww_paused, where), 0, NULL, NULL},
  {"waits", true, WW_VALUE, WW_BOOLEAN, offsetof(ww_paused, waits), 0, NULL, NULL},
};
WW_TYPE(paused);

static const ww_field diagnosis_fields[] = {
  {"kind", true, WW_VALUE, WW_STRING, offsetof(ww_diagnosis, kind), 0, NULL, NULL},
  {"message", true, WW_VALUE, WW_STRING, offsetof(ww_diagnosis, message), 0, NULL, NULL},
  {"place", false, WW_VALUE, WW_STRING, offsetof(ww_diagnosis, place), 0, NULL, NULL},
};
WW_TYPE(diagnosis);

static const ww_field memory_change_fields[] = {
  {"entries", false, WW_LIST, WW_STRUCT, offsetof(ww_memory_change, entries), offsetof(ww_memory_change, entries_count), NULL, &ww_entry_type},
  {"snapshot", false, WW_POINTER, WW_STRUCT, offsetof(ww_memory_change, snapshot), 0, NULL, &ww_snapshot_type},
  {"keepsLog", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_memory_change, keeps_log), 0, NULL, NULL},
  {"truncate", false, WW_VALUE, WW_INTEGER, offsetof(ww_memory_change, truncate), 0, NULL, NULL},
  {"compact", false, WW_VALUE, WW_INTEGER, offsetof(ww_memory_change, compact), 0, NULL, NULL},
};
WW_TYPE(memory_change);

static const ww_field stored_members_fields[] = {
  {"index", true, WW_VALUE, WW_INTEGER, offsetof(ww_stored_members, index), 0, NULL, NULL},
  {"members", true, WW_VALUE, WW_STRUCT, offsetof(ww_stored_members, members), 0, NULL, &ww_members_type},
};
WW_TYPE(stored_members);

static const ww_field shut_down_fields[] = {
  {"open", true, WW_VALUE, WW_INTEGER, offsetof(ww_shut_down, open), 0, NULL, NULL},
};
WW_TYPE(shut_down);

static const char *const raised_access_words[] = {
  "write", "read", "save", "load", NULL,
};
static const ww_field raised_fields[] = {
  {"access", true, WW_VALUE, WW_WORD, offsetof(ww_raised, access), 0, raised_access_words, NULL},
};
WW_TYPE(raised);

static const ww_field own_value_fields[] = {
  {"name", true, WW_VALUE, WW_STRING, offsetof(ww_own_value, name), 0, NULL, NULL},
  {"value", true, WW_VALUE, WW_STRING, offsetof(ww_own_value, value), 0, NULL, NULL},
};
WW_TYPE(own_value);

static const ww_field returned_fields[] = {
  {"request", true, WW_VALUE, WW_STRING, offsetof(ww_returned, request), 0, NULL, NULL},
  {"error", false, WW_VALUE, WW_STRING, offsetof(ww_returned, error), 0, NULL, NULL},
};
WW_TYPE(returned);

static const ww_field violation_fields[] = {
  {"rule", true, WW_VALUE, WW_STRING, offsetof(ww_violation, rule), 0, NULL, NULL},
  {"message", true, WW_VALUE, WW_STRING, offsetof(ww_violation, message), 0, NULL, NULL},
  {"frames", false, WW_LIST, WW_STRUCT, offsetof(ww_violation, frames), offsetof(ww_violation, frames_count), NULL, &ww_frame_type},
};
WW_TYPE(violation);

static const ww_field output_fields[] = {
  {"status", false, WW_POINTER, WW_STRUCT, offsetof(ww_output, status), 0, NULL, &ww_status_type},
  {"statusAfterWrite", false, WW_POINTER, WW_STRUCT, offsetof(ww_output, status_after_write), 0, NULL, &ww_status_type},
  {"write", false, WW_POINTER, WW_STRUCT, offsetof(ww_output, write), 0, NULL, &ww_write_type},
  {"messages", false, WW_LIST, WW_STRUCT, offsetof(ww_output, messages), offsetof(ww_output, messages_count), NULL, &ww_message_type},
  {"messagesAfterWrite", false, WW_LIST, WW_STRUCT, offsetof(ww_output, messages_after_write), offsetof(ww_output, messages_after_write_count), NULL, &ww_message_type},
  {"committed", false, WW_LIST, WW_STRUCT, offsetof(ww_output, committed), offsetof(ww_output, committed_count), NULL, &ww_entry_type},
  {"applied", false, WW_LIST, WW_STRING, offsetof(ww_output, applied), offsetof(ww_output, applied_count), NULL, NULL},
  {"restored", false, WW_LIST, WW_STRING, offsetof(ww_output, restored), offsetof(ww_output, restored_count), NULL, NULL},
  {"confirmed", false, WW_LIST, WW_STRING, offsetof(ww_output, confirmed), offsetof(ww_output, confirmed_count), NULL, NULL},
  {"reads", false, WW_LIST, WW_STRUCT, offsetof(ww_output, reads), offsetof(ww_output, reads_count), NULL, &ww_read_type},
  {"failed", false, WW_LIST, WW_STRUCT, offsetof(ww_output, failed), offsetof(ww_output, failed_count), NULL, &ww_failed_type},
  {"progress", false, WW_LIST, WW_STRUCT, offsetof(ww_output, progress), offsetof(ww_output, progress_count), NULL, &ww_progress_type},
  {"wantsSnapshot", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_output, wants_snapshot), 0, NULL, NULL},
  {"transferAborted", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_output, transfer_aborted), 0, NULL, NULL},
  {"stopped", false, WW_VALUE, WW_STRING, offsetof(ww_output, stopped), 0, NULL, NULL},
  {"log", false, WW_LIST, WW_STRING, offsetof(ww_output, log), offsetof(ww_output, log_count), NULL, NULL},
  {"view", false, WW_VALUE, WW_STRING, offsetof(ww_output, view), 0, NULL, NULL},
  {"refused", false, WW_VALUE, WW_STRING, offsetof(ww_output, refused), 0, NULL, NULL},
  {"panic", false, WW_VALUE, WW_STRING, offsetof(ww_output, panic), 0, NULL, NULL},
  {"adapterError", false, WW_VALUE, WW_STRING, offsetof(ww_output, adapter_error), 0, NULL, NULL},
  {"stacks", false, WW_LIST, WW_STRUCT, offsetof(ww_output, stacks), offsetof(ww_output, stacks_count), NULL, &ww_stack_type},
  {"paused", false, WW_LIST, WW_STRUCT, offsetof(ww_output, paused), offsetof(ww_output, paused_count), NULL, &ww_paused_type},
  {"diagnosis", false, WW_POINTER, WW_STRUCT, offsetof(ww_output, diagnosis), 0, NULL, &ww_diagnosis_type},
  {"memory", false, WW_LIST, WW_STRUCT, offsetof(ww_output, memory), offsetof(ww_output, memory_count), NULL, &ww_memory_change_type},
  {"storedMembers", false, WW_POINTER, WW_STRUCT, offsetof(ww_output, stored_members), 0, NULL, &ww_stored_members_type},
  {"shutDown", false, WW_POINTER, WW_STRUCT, offsetof(ww_output, shut_down), 0, NULL, &ww_shut_down_type},
  {"raised", false, WW_LIST, WW_STRUCT, offsetof(ww_output, raised), offsetof(ww_output, raised_count), NULL, &ww_raised_type},
  {"own", false, WW_LIST, WW_STRUCT, offsetof(ww_output, own), offsetof(ww_output, own_count), NULL, &ww_own_value_type},
  {"returned", false, WW_LIST, WW_STRUCT, offsetof(ww_output, returned), offsetof(ww_output, returned_count), NULL, &ww_returned_type},
  {"violations", false, WW_LIST, WW_STRUCT, offsetof(ww_output, violations), offsetof(ww_output, violations_count), NULL, &ww_violation_type},
};
WW_TYPE(output);

static const char *const call_name_words[] = {
  "hello", "start", "stop", "tick", "step", "written", "propose", "read", "change", "transfer",
  "campaign", "stepDown", "forgetLeader", "configure", "timeout", "snapshot", "compact",
  "delivered", "lost", "unreachable", "apply", "failStorage", "pause", "shutdown", "operate", NULL,
};
static const char *const joint_words[] = {
  "stay", "leave", NULL,
};
static const char *const access_words[] = {
  "write", "read", "save", "load", NULL,
};
static const char *const call_when_words[] = {
  "late", "stored", NULL,
};
static const char *const call_goroutines_words[] = {
  "next", "all", "none", NULL,
};
static const ww_field call_fields[] = {
  {"call", true, WW_VALUE, WW_WORD, offsetof(ww_call, call), 0, call_name_words, NULL},
  {"protocol", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, protocol), 0, NULL, NULL},
  {"node", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, node), 0, NULL, NULL},
  {"id", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, id), 0, NULL, NULL},
  {"seed", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, seed), 0, NULL, NULL},
  {"options", false, WW_POINTER, WW_STRUCT, offsetof(ww_call, options), 0, NULL, &ww_options_type},
  {"members", false, WW_POINTER, WW_STRUCT, offsetof(ww_call, members), 0, NULL, &ww_members_type},
  {"term", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, term), 0, NULL, NULL},
  {"vote", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, vote), 0, NULL, NULL},
  {"commit", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, commit), 0, NULL, NULL},
  {"snapshot", false, WW_POINTER, WW_STRUCT, offsetof(ww_call, snapshot), 0, NULL, &ww_snapshot_type},
  {"entries", false, WW_LIST, WW_STRUCT, offsetof(ww_call, entries), offsetof(ww_call, entries_count), NULL, &ww_entry_type},
  {"state", false, WW_VALUE, WW_STRING, offsetof(ww_call, state), 0, NULL, NULL},
  {"applied", false, WW_POINTER, WW_STRUCT, offsetof(ww_call, applied), 0, NULL, &ww_applied_type},
  {"settings", false, WW_LIST, WW_STRUCT, offsetof(ww_call, settings), offsetof(ww_call, settings_count), NULL, &ww_setting_value_type},
  {"pauses", false, WW_LIST, WW_STRUCT, offsetof(ww_call, pauses), offsetof(ww_call, pauses_count), NULL, &ww_pauses_type},
  {"clock", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, clock), 0, NULL, NULL},
  {"choices", false, WW_POINTER, WW_STRUCT, offsetof(ww_call, choices), 0, NULL, &ww_choices_type},
  {"joins", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, joins), 0, NULL, NULL},
  {"verbose", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, verbose), 0, NULL, NULL},
  {"stacks", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, stacks), 0, NULL, NULL},
  {"failing", false, WW_LIST, WW_STRUCT, offsetof(ww_call, failing), offsetof(ww_call, failing_count), NULL, &ww_failing_type},
  {"nodes", false, WW_LIST, WW_INTEGER, offsetof(ww_call, nodes), offsetof(ww_call, nodes_count), NULL, NULL},
  {"count", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, count), 0, NULL, NULL},
  {"body", false, WW_VALUE, WW_BYTES, offsetof(ww_call, body), 0, NULL, NULL},
  {"data", false, WW_VALUE, WW_STRING, offsetof(ww_call, data), 0, NULL, NULL},
  {"request", false, WW_VALUE, WW_STRING, offsetof(ww_call, request), 0, NULL, NULL},
  {"lease", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, lease), 0, NULL, NULL},
  {"joint", false, WW_VALUE, WW_WORD, offsetof(ww_call, joint), 0, joint_words, NULL},
  {"to", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, to), 0, NULL, NULL},
  {"force", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, force), 0, NULL, NULL},
  {"ticks", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, ticks), 0, NULL, NULL},
  {"index", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, index), 0, NULL, NULL},
  {"arrived", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, arrived), 0, NULL, NULL},
  {"refused", false, WW_VALUE, WW_BOOLEAN, offsetof(ww_call, refused), 0, NULL, NULL},
  {"limit", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, limit), 0, NULL, NULL},
  {"access", false, WW_VALUE, WW_WORD, offsetof(ww_call, access), 0, access_words, NULL},
  {"when", false, WW_VALUE, WW_WORD, offsetof(ww_call, when), 0, call_when_words, NULL},
  {"place", false, WW_VALUE, WW_STRING, offsetof(ww_call, place), 0, NULL, NULL},
  {"goroutines", false, WW_VALUE, WW_WORD, offsetof(ww_call, goroutines), 0, call_goroutines_words, NULL},
  {"name", false, WW_VALUE, WW_STRING, offsetof(ww_call, name), 0, NULL, NULL},
  {"value", false, WW_VALUE, WW_INTEGER, offsetof(ww_call, value), 0, NULL, NULL},
};
WW_TYPE(call);
