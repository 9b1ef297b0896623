// Runs libraft in Whitewater: starts its nodes, and passes on time and calls.
#include "node.h"

#include <stdlib.h>
#include <string.h>

enum { SNAPSHOT_THRESHOLD, SNAPSHOT_TRAILING, SETTINGS_COUNT };

static const ww_setting_range SETTINGS[] = {
    [SNAPSHOT_THRESHOLD] = {.name = "snapshotThreshold", .min = 1, .max = 1024, .usual = 8},
    [SNAPSHOT_TRAILING] = {.name = "snapshotTrailing", .min = 1, .max = 16, .usual = 1},
};

static const ww_addition ADDED[] = {
    {"write-errors", "0.9"},    {"late-write-errors", "0.9"}, {"read-errors", "0.9"},
    {"snapshot-errors", "0.9"}, {"start-errors", "0.9"},      {"shutdown", "0.9"},
};

static unsigned setting_in(const ww_call *start, size_t setting) {
  for (size_t i = 0; i < start->settings_count; i++) {
    const ww_setting_value *given = &start->settings[i];
    if (strcmp(given->name, SETTINGS[setting].name) == 0) return (unsigned)given->value;
  }
  return (unsigned)SETTINGS[setting].usual;
}

#if IS_COWSQL
// The libuv backend calls this in each turn of its loop. Only the archive has it.
void LegacyFireCompletedRequests(struct raft *raft);
#endif

void after_library(raft_node *node) {
#if IS_COWSQL
  LegacyFireCompletedRequests(&node->raft);
#endif
  report_own_entries(node);
  bool may_give_up = node->has_error;
  node->has_error = false;
  if (raft_state(&node->raft) != RAFT_UNAVAILABLE || node->is_ending) return;
  const char *why = "the library has shut the node down";
  if (!may_give_up) ww_panic("%s", why);
  // Unlike a panic, this waits for the write that has failed.
  node->is_ending = true;
  ww_report(&(ww_output){.stopped = why});
}

static int on_init(struct raft_io *io, raft_id id, const char *address) {
  return 0;
}

static void on_timer(void *context) {
  raft_node *node = use_heap_of(context);
  node->timer = ww_after(node->tick_nanoseconds, on_timer, node);
  node->tick(&node->io);
  after_library(node);
}

static int on_io_start(struct raft_io *io, unsigned milliseconds, raft_io_tick_cb tick,
                       raft_io_recv_cb receive) {
  raft_node *node = io->impl;
  node->tick = tick;
  node->tick_nanoseconds = (int64_t)milliseconds * MILLISECOND;
  node->receive = receive;
  node->timer = ww_after(node->tick_nanoseconds, on_timer, node);
  return 0;
}

static raft_time on_time(struct raft_io *io) {
  return (raft_time)(ww_nanoseconds() / MILLISECOND);
}

static int on_random(struct raft_io *io, int min, int max) {
  return min + (int)(ww_random() % (uint64_t)(max - min));
}

#if IS_COWSQL
static void on_trace(struct raft_tracer *tracer, int type, const void *event) {
  const struct raft_tracer_info *info = event;
  if (type == RAFT_TRACER_DIAGNOSTIC) ww_log("%s", info->diagnostic.message);
}

static const struct raft_tracer TRACER = {.version = 2, .emit = on_trace};
#else
static void on_trace(struct raft_tracer *tracer, const char *file, int line, const char *message) {
  // The other lines of these files repeat messages, or have a pointer.
  if (strncmp(message, "self:", 5) == 0 || strstr(message, "0x")) return;
  ww_log("%s:%d %s", file, line, message);
}

static const struct raft_tracer TRACER = {.enabled = true, .emit = on_trace};
#endif

static void configure(raft_node *node, const ww_call *start) {
  struct raft *raft = &node->raft;
  unsigned timeout = (unsigned)start->options->election_timeout_ticks_min * TICK_MILLISECONDS;
  raft_set_election_timeout(raft, timeout);
  raft_set_heartbeat_timeout(raft, (unsigned)start->options->heartbeat_ticks * TICK_MILLISECONDS);
  raft_set_install_snapshot_timeout(raft, 2 * timeout);
  raft_set_max_catch_up_round_duration(raft, 5 * timeout);
  raft_set_pre_vote(raft, start->options->pre_vote);
  node->snapshot_threshold = setting_in(start, SNAPSHOT_THRESHOLD);
  raft_set_snapshot_threshold(raft, node->snapshot_threshold);
  raft_set_snapshot_trailing(raft, setting_in(start, SNAPSHOT_TRAILING));
#if IS_COWSQL
  // The simulated disk has no size.
  raft_set_capacity_threshold(raft, 0);
#endif
  node->tracer = TRACER;
  if (start->verbose) raft->tracer = &node->tracer;
}

static void bootstrap(raft_node *node, const ww_members *members) {
  struct raft_configuration configuration;
  raft_configuration_init(&configuration);
  for (size_t i = 0; i < members->voters_count; i++) {
    raft_id id = library_id(members->voters[i]);
    raft_configuration_add(&configuration, id, address_of(id), RAFT_VOTER);
  }
  for (size_t i = 0; i < members->learners_count; i++) {
    raft_id id = library_id(members->learners[i]);
    raft_configuration_add(&configuration, id, address_of(id), RAFT_STANDBY);
  }
  // As in the library's example, it fails on a disk that is in use.
  raft_bootstrap(&node->raft, &configuration);
  raft_configuration_close(&configuration);
}

static void *on_start(const ww_call *start) {
  raft_node *node = calloc(1, sizeof *node);
  if (!node) ww_adapter_error("out of memory");
  use_heap_of(node);
  node->start = start;
  node->io = (struct raft_io){.version = 1,
                              .impl = node,
                              .init = on_init,
                              .start = on_io_start,
                              .time = on_time,
                              .random = on_random};
  connect_disk(&node->io);
  connect_wire(&node->io);
  connect_closing(&node->io);
  node->fsm.data = node;
  connect_machine(&node->fsm);
  raft_id id = library_id(start->id);
  int error = raft_init(&node->raft, &node->io, &node->fsm, id, address_of(id));
  if (error) ww_adapter_error("raft_init fails: %s", raft_errmsg(&node->raft));
  configure(node, start);
  if (!start->joins) bootstrap(node, start->members);
  error = raft_start(&node->raft);
  if (error) ww_panic("raft_start fails: %s", raft_strerror(error));
  after_library(node);
  return node;
}

static void on_stop(void *node) {
  free_heap(node);
  free(node);
}

static void on_receive(void *context, const ww_packet *packet) {
  raft_node *node = use_heap_of(context);
  if (node->is_ending) return;
  deliver(node, packet);
  after_library(node);
}

// Whitewater sees the outcome in the state machine. After an error, it is unknown.
static void on_applied(struct raft_apply *request, int error, void *result) {
  raft_node *node = request->data;
  node->open_requests--;
  raft_free(request);
}

static void propose(raft_node *node, const char *command) {
  struct raft_apply *request = allocate(1, sizeof *request);
  struct raft_buffer buffer = {copy_text(command), strlen(command)};
  request->data = node;
  node->open_requests++;
  int error = raft_apply(&node->raft, request, &buffer, 1, on_applied);
  if (!error) return;
  node->open_requests--;
  raft_free(buffer.base);
  raft_free(request);
  ww_refuse(raft_strerror(error));
}

static void on_transferred(struct raft_transfer *request) {
  raft_free(request);
}

static void transfer(raft_node *node, int64_t to) {
  struct raft_transfer *request = allocate(1, sizeof *request);
  int error = raft_transfer(&node->raft, request, library_id(to), on_transferred);
  if (error) ww_refuse(raft_strerror(error));
}

static void on_call(void *context, const ww_call *call) {
  raft_node *node = use_heap_of(context);
  if (node->is_ending) {
    // After `raft_close`, the host must not call the library.
    if (call->call == WW_CALL_PROPOSE || call->call == WW_CALL_CHANGE ||
        call->call == WW_CALL_TRANSFER) {
      ww_refuse("the node is shutting down");
    }
    return;
  }
  switch (call->call) {
  case WW_CALL_PROPOSE:
    propose(node, call->data);
    break;
  case WW_CALL_CHANGE:
    change_members(node, call);
    break;
  case WW_CALL_TRANSFER:
    transfer(node, call->to);
    break;
  case WW_CALL_SNAPSHOT:
    take_offer(node, call->snapshot);
    break;
  case WW_CALL_SHUTDOWN:
    shut_down(node);
    break;
  // The library compacts with each snapshot, and resends one after a timeout.
  case WW_CALL_COMPACT:
  case WW_CALL_DELIVERED:
    break;
  default:
    ww_adapter_error("on_call lacks a call that `can` declares");
  }
  after_library(node);
}

static ww_role role_of(struct raft *raft) {
  if (raft_state(raft) == RAFT_LEADER) return WW_ROLE_LEADER;
  if (raft_state(raft) != RAFT_CANDIDATE) return WW_ROLE_FOLLOWER;
  return raft->candidate_state.in_pre_vote ? WW_ROLE_PRE_CANDIDATE : WW_ROLE_CANDIDATE;
}

static ww_status status_of(void *context) {
  raft_node *node = context;
  struct raft *raft = &node->raft;
  raft_id leader = 0;
  const char *address = nullptr;
  raft_leader(raft, &leader, &address);
  // During a transfer, `raft_leader` names nobody.
  if (raft_state(raft) == RAFT_LEADER) leader = raft->id;
  return (ww_status){
      .role = role_of(raft),
      .term = (int64_t)raft->current_term,
      .vote = reported_id(raft->voted_for),
      .leader = reported_id(leader),
      .commit = (int64_t)raft->commit_index,
      // `raft_close` frees the configuration.
      .members = node->is_ending ? nullptr : reported_members(&raft->configuration),
  };
}

int main(void) {
  const ww_fixed fixed = {.check_quorum = true, .has_no_op = true, .no_op = false};
  const ww_contract contract = {
      .configuration = WW_CONFIGURATION_APPEND,
      .applies = IS_COWSQL ? WW_APPLIES_DURING_WRITE : WW_APPLIES_AFTER_WRITE,
      .first_entry = WW_FIRST_ENTRY_MEMBERS,
      .snapshots = WW_SNAPSHOTS_LIBRARY,
  };
  const ww_adapter adapter = {
      .about =
          {
              .protocol = 5,
              .name = "libraft",
              .version = LIBRARY_VERSION,
              .reports = WW_REPORTS_STATUS | WW_REPORTS_MESSAGES | WW_REPORTS_WRITES,
              .can = WW_CAN_CHANGES | WW_CAN_LEARNERS | WW_CAN_TRANSFER | WW_CAN_SNAPSHOTS |
                     WW_CAN_WRITE_ERRORS | WW_CAN_LATE_WRITE_ERRORS | WW_CAN_READ_ERRORS |
                     WW_CAN_SNAPSHOT_ERRORS | WW_CAN_START_ERRORS | WW_CAN_SHUTDOWN |
                     WW_CAN_REPORTED_CONFIGURATION,
              .added = ADDED,
              .added_count = sizeof ADDED / sizeof *ADDED,
              .options = WW_OPTION_PRE_VOTE,
              .settings = SETTINGS,
              .settings_count = SETTINGS_COUNT,
              .fixed = &fixed,
              .contract = &contract,
          },
      .tick_nanoseconds = (int64_t)TICK_MILLISECONDS * MILLISECOND,
      .start = on_start,
      .stop = on_stop,
      .receive = on_receive,
      .call = on_call,
      .status = status_of,
  };
  return ww_serve_from(&adapter, ADAPTER_FOLDER);
}
