// Collects what a library does, in its order, and in the form that the adapter reports.
#include "kit.h"

#include <string.h>

bool ww_has_report(ww_reports report) {
  return (ww_the_adapter->about.reports & report) != 0;
}

void ww_merge(json_t **output, json_t *later) {
  if (!*output) {
    *output = later;
    return;
  }
  if (json_object_get(later, "restored")) json_object_del(*output, "applied");
  const char *name = nullptr;
  json_t *value = nullptr;
  json_object_foreach(later, name, value) {
    json_t *earlier = json_object_get(*output, name);
    bool is_whole = strcmp(name, "restored") == 0 || strcmp(name, "progress") == 0;
    if (json_is_array(earlier) && !is_whole) {
      json_array_extend(earlier, value);
    } else {
      json_object_set_nocheck(*output, name, value);
    }
  }
  json_decref(later);
}

static void add(const ww_output *output) {
  ww_node *node = ww_current();
  ww_merge(&node->output, ww_encode(&ww_output_type, output));
}

void ww_report(const ww_output *output) {
  if (output->write || output->messages || output->messages_after_write || output->status) {
    ww_adapter_error(
        "ww_report takes no write, message or status: use ww_store, ww_send and status");
  }
  add(output);
}

void ww_note_stack(ww_stack_at at) {
  if (!ww_current()->wants_stacks) return;
  ww_trace trace;
  ww_take_trace(&trace);
  ww_frames frames = ww_frames_in(&trace, false);
  ww_stack stack = {at, frames.library, frames.library_count};
  ww_output output = {.stacks = &stack, .stacks_count = 1};
  if (stack.frames_count > 0) add(&output);
}

void ww_violate(const char *rule, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const char *message = ww_format(format, arguments);
  va_end(arguments);
  ww_trace trace;
  ww_take_trace(&trace);
  ww_frames frames = ww_frames_in(&trace, true);
  ww_violation violation = {rule, message, frames.library, frames.library_count};
  ww_output output = {.violations = &violation, .violations_count = 1};
  add(&output);
}

static void hold_output(ww_node *node) {
  if (node->output) json_array_append_new(node->held, node->output);
  node->output = nullptr;
}

static ww_pending_write *hold_write(const ww_write *write) {
  ww_node *node = ww_current();
  ww_note_stack(WW_STACK_AT_STORE);
  ww_write whole = *write;
  if (ww_has_report(WW_REPORTS_WRITES)) {
    // Whitewater would take them from the status, and so cover for a library that forgets to
    // store them.
    if (write->has_term) node->stored_term = write->term;
    if (write->has_vote) node->stored_vote = write->vote;
    whole.has_term = true;
    whole.term = node->stored_term;
    whole.has_vote = true;
    whole.vote = node->stored_vote;
  }
  ww_output output = {.write = &whole};
  add(&output);
  hold_output(node);
  ww_pending_write *pending = (ww_pending_write *)ww_allocate(sizeof *pending);
  STAILQ_INSERT_TAIL(&node->unsent_writes, pending, link);
  return pending;
}

void ww_store(const ww_write *write) {
  hold_write(write)->is_blocking = true;
}

void ww_store_async(const ww_write *write, ww_callback *durable, void *context) {
  ww_pending_write *pending = hold_write(write);
  pending->durable = durable;
  pending->context = context;
}

void ww_apply(const ww_entry *entry) {
  ww_output committed = {.committed = entry, .committed_count = 1};
  ww_output applied = {.applied = &entry->data, .applied_count = 1};
  bool has_writes = ww_has_report(WW_REPORTS_WRITES);
  if (!has_writes && entry->kind) return;
  ww_note_stack(WW_STACK_AT_APPLY);
  add(has_writes ? &committed : &applied);
}

void ww_restore(const char *const *commands, size_t count) {
  static const char *const none[] = {nullptr};
  ww_output output = {.restored = count > 0 ? commands : none, .restored_count = count};
  add(&output);
}

void ww_refuse(const char *why) {
  ww_current()->refusal = ww_text("%s", why);
}

void ww_log(const char *format, ...) {
  if (!ww_running || !ww_running->is_verbose) return;
  va_list arguments;
  va_start(arguments, format);
  const char *line = ww_format(format, arguments);
  va_end(arguments);
  ww_output output = {.log = &line, .log_count = 1};
  add(&output);
}

static bool has_effect(const json_t *output) {
  size_t remarks = 0;
  if (json_object_get(output, "log")) remarks++;
  if (json_object_get(output, "view")) remarks++;
  if (json_object_get(output, "stacks")) remarks++;
  return json_object_size(output) > remarks;
}

// `refused` says that the call of this answer has changed nothing. Any other rejection is `failed`.
static void add_refusal(const ww_node *node, bool is_clean) {
  const ww_call *call = node->call;
  if (!call)
    ww_adapter_error("ww_refuse needs a current call: report a later rejection in `failed`");
  ww_output refused = {.refused = node->refusal};
  ww_failed failed = {WW_FAILED_CALL_PROPOSE, call->data, node->refusal};
  if (call->call != WW_CALL_PROPOSE) {
    failed.call = call->call == WW_CALL_READ ? WW_FAILED_CALL_READ : WW_FAILED_CALL_CHANGE;
    failed.request = call->request;
  }
  ww_output late = {.failed = &failed, .failed_count = 1};
  if (is_clean) {
    add(&refused);
  } else if (failed.request) {
    add(&late);
  }
}

static bool is_same_status(const ww_status *a, const ww_status *b) {
  return a->role == b->role && a->term == b->term && a->vote == b->vote && a->leader == b->leader &&
         a->commit == b->commit;
}

// Keeps the members of a status, whose memory is the library's. Returns whether they are new.
static bool keep_members(ww_node *node, const ww_members *members) {
  json_t *earlier = node->members;
  node->members = members ? ww_encode(&ww_members_type, members) : NULL;
  bool is_new = earlier != node->members && !json_equal(earlier, node->members);
  json_decref(earlier);
  return is_new;
}

static void add_status(ww_node *node, json_t **output, const ww_status *status) {
  if (!keep_members(node, status->members) && is_same_status(status, &node->status)) return;
  node->status = *status;
  node->status.members = NULL;
  if (!*output) *output = json_object();
  json_object_set_new_nocheck(*output, "status", ww_encode(&ww_status_type, status));
}

// The status is read only now, because in the middle of a turn it may be half changed.
static void add_statuses(ww_node *node, size_t first) {
  ww_status status = ww_the_adapter->status(node->library);
  if (!ww_has_report(WW_REPORTS_WRITES)) {
    status.vote = -1;
    status.commit = 0;
  }
  for (size_t i = first; i < json_array_size(node->held); i++) {
    json_t *output = json_array_get(node->held, i);
    // The new commit index may count on writes that are not durable yet.
    ww_status early = status;
    early.commit = node->status.commit;
    const json_t *committed = json_object_get(output, "committed");
    const json_t *last = json_array_get(committed, json_array_size(committed) - 1);
    int64_t applied = json_integer_value(json_object_get(last, "index"));
    if (applied > early.commit) early.commit = applied;
    add_status(node, &output, &early);
  }
  add_status(node, &node->output, &status);
}

void ww_end_output(ww_node *node, size_t first, bool has_waited) {
  if (node->is_dead) {
    // The library has refused to start, so nothing else of this turn counts.
    json_array_clear(node->held);
    json_object_clear(node->output);
  }
  bool is_clean = !has_waited && json_array_size(node->held) == first && !has_effect(node->output);
  if (node->refusal) add_refusal(node, is_clean);
  if (!node->is_dead && ww_has_report(WW_REPORTS_STATUS)) add_statuses(node, first);
  hold_output(node);
}
