// Makes a node wait for its writes.
//
// The library runs each turn to its end at once. Its output then leaves in parts, one write at a
// time, and later turns wait until the last part has left.
#include "kit.h"

#include <stdlib.h>

enum { DEFAULT_TICK_NANOSECONDS = 100000000 };

ww_node *ww_running;

ww_node *ww_current(void) {
  if (!ww_running) ww_adapter_error("the adapter calls the kit outside the callbacks of a node");
  return ww_running;
}

ww_node *ww_new_node(const ww_call *start) {
  ww_node *node = (ww_node *)ww_allocate(sizeof *node);
  node->handle = start->node;
  node->id = start->id;
  node->seed = start->seed;
  node->is_verbose = start->verbose;
  node->wants_stacks = start->stacks;
  node->stored_term = start->term;
  node->stored_vote = start->vote;
  node->served = json_object();
  node->own = json_object();
  node->deferred = json_array();
  node->held = json_array();
  STAILQ_INIT(&node->unsent_writes);
  STAILQ_INIT(&node->sent_writes);
  STAILQ_INIT(&node->waiting);
  for (size_t i = 0; i < start->failing_count; i++) {
    ww_fail_next(node, (ww_access)start->failing[i].access, (ww_call_when)start->failing[i].when);
  }
  ww_seed_surroundings(node);
  return node;
}

static ww_turn next_turn(ww_node *node) {
  ww_turn *first = STAILQ_FIRST(&node->waiting);
  STAILQ_REMOVE_HEAD(&node->waiting, link);
  ww_turn turn = *first;
  free(first);
  return turn;
}

void ww_free_node(ww_node *node) {
  // A real crash runs no code of the library, so a failure in here is none of the library's.
  ww_listen(false);
  if (!node->is_dead) json_decref(ww_guard(node, ww_the_adapter->stop, node->library));
  json_decref(ww_with_remarks(nullptr));
  while (!STAILQ_EMPTY(&node->waiting)) {
    json_decref(next_turn(node).call);
  }
  STAILQ_CONCAT(&node->sent_writes, &node->unsent_writes);
  while (!STAILQ_EMPTY(&node->sent_writes)) {
    ww_pending_write *write = STAILQ_FIRST(&node->sent_writes);
    STAILQ_REMOVE_HEAD(&node->sent_writes, link);
    free(write);
  }
  ww_free_timers(node);
  ww_free_requests(node);
  json_decref(node->served);
  json_decref(node->own);
  json_decref(node->members);
  json_decref(node->deferred);
  json_decref(node->held);
  json_decref(node->output);
  free(node);
}

static void run_call(ww_node *node, const json_t *json) {
  ww_call *call = (ww_call *)ww_decode(&ww_call_type, json);
  const json_t *envelope = json_object_get(json, "body");
  node->call = call;
  switch (call->call) {
  case WW_CALL_START:
    node->library = ww_the_adapter->start(call);
    node->is_dead = node->refusal != nullptr;
    break;
  case WW_CALL_STEP:
    ww_deliver(node, envelope);
    break;
  case WW_CALL_LOST:
    if (ww_lose_request(node, envelope)) break;
    call->body = ww_body_in(envelope);
    ww_the_adapter->call(node->library, call);
    break;
  case WW_CALL_FAIL_STORAGE:
    ww_fail_next(node, call->access, call->when);
    break;
  case WW_CALL_OPERATE:
    ww_the_adapter->call(node->library, call);
    ww_end_operation(node);
    break;
  default:
    ww_the_adapter->call(node->library, call);
  }
}

typedef struct started_turn {
  const ww_turn *turn;
  bool has_waited;
} started_turn;

static void run_turn(void *context) {
  const started_turn *started = (const started_turn *)context;
  const ww_turn *turn = started->turn;
  ww_node *node = ww_running;
  size_t first_output = json_array_size(node->held);
  if (turn->call) {
    run_call(node, turn->call);
  } else if (turn->durable) {
    turn->durable(turn->context);
  } else {
    ww_run_timers(node, turn->time);
    if (ww_the_adapter->tick) ww_the_adapter->tick(node->library);
  }
  if (!node->is_dead) ww_run_timers(node, turn->time);
  ww_end_output(node, first_output, started->has_waited);
}

// Returns NULL, or the answer of a node that has failed.
static json_t *play(ww_node *node, const ww_turn *turn, bool has_waited) {
  // The clock has kept running while the turn waited.
  if (has_waited) node->now = node->time;
  node->call = nullptr;
  node->refusal = nullptr;
  node->has_failed_access = false;
  started_turn started = {turn, has_waited};
  ww_listen(node->is_verbose);
  json_t *failure = ww_guard(node, run_turn, &started);
  if (failure) {
    node->is_dead = true;
    // What the library logged last often explains the failure.
    json_t *log = json_object_get(node->output, "log");
    if (log) json_object_set(failure, "log", log);
    json_t *raised = json_object_get(node->output, "raised");
    if (raised) json_object_set(failure, "raised", raised);
  }
  ww_free_scratch();
  return failure;
}

// Everything up to and including the next write. After an asynchronous write, the output that
// follows it too.
static json_t *answer_of(ww_node *node) {
  json_t *answer = nullptr;
  while (!node->is_blocked) {
    bool has_write = json_object_get(answer, "write") != nullptr;
    json_t *part = json_array_get(node->held, 0);
    if (part) {
      if (json_object_get(part, "write")) {
        if (has_write) break;
        ww_pending_write *write = STAILQ_FIRST(&node->unsent_writes);
        STAILQ_REMOVE_HEAD(&node->unsent_writes, link);
        STAILQ_INSERT_TAIL(&node->sent_writes, write, link);
        node->is_blocked = write->is_blocking;
      }
      ww_merge(&answer, json_incref(part));
      json_array_remove(node->held, 0);
      continue;
    }
    if (has_write || node->is_dead || STAILQ_EMPTY(&node->waiting)) break;
    ww_turn turn = next_turn(node);
    json_t *failure = play(node, &turn, true);
    json_decref(turn.call);
    if (failure) {
      json_decref(answer);
      return failure;
    }
  }
  return answer;
}

static json_t *take(ww_node *node, ww_turn turn) {
  if (node->is_dead) return nullptr;
  turn.time = node->time;
  if (node->is_blocked || json_array_size(node->held) > 0 || !STAILQ_EMPTY(&node->waiting)) {
    ww_turn *waiting = (ww_turn *)ww_allocate(sizeof *waiting);
    *waiting = turn;
    json_incref(turn.call);
    STAILQ_INSERT_TAIL(&node->waiting, waiting, link);
    return answer_of(node);
  }
  json_t *failure = play(node, &turn, false);
  return failure ? failure : answer_of(node);
}

json_t *ww_take_call(ww_node *node, json_t *call) {
  ww_turn turn = {.call = call};
  return take(node, turn);
}

json_t *ww_take_tick(ww_node *node) {
  int64_t length = ww_the_adapter->tick_nanoseconds;
  node->time += length > 0 ? length : (int64_t)DEFAULT_TICK_NANOSECONDS;
  ww_turn turn = {};
  return take(node, turn);
}

json_t *ww_take_written(ww_node *node) {
  ww_pending_write *write = STAILQ_FIRST(&node->sent_writes);
  if (!write || node->is_dead) return nullptr;
  STAILQ_REMOVE_HEAD(&node->sent_writes, link);
  if (write->is_blocking) node->is_blocked = false;
  ww_turn turn = {.durable = write->durable, .context = write->context};
  free(write);
  return turn.durable ? take(node, turn) : answer_of(node);
}
