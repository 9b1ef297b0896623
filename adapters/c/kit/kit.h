// What the files of the kit share. An adapter includes only whitewater.h.
#ifndef WHITEWATER_KIT_H
#define WHITEWATER_KIT_H

#include "codec.h"

#include <stdio.h>
#include <sys/queue.h>

// Defines a function that takes the place of one in the C library, also for shared libraries. The
// label keeps it apart from the system's declaration, which differs between systems and languages.
#define WW_REPLACE(result, name, parameters)                                                       \
  result ww_replaced_##name parameters __asm__(#name);                                             \
  result ww_replaced_##name parameters

// For functions that the C or C++ runtime knows by their plain names.
#ifdef __cplusplus
#define WW_C_NAME extern "C"
#else
#define WW_C_NAME
#endif

// A write that Whitewater has not called `written` for.
typedef struct ww_pending_write {
  STAILQ_ENTRY(ww_pending_write) link;
  bool is_blocking;
  ww_callback *durable;
  void *context;
} ww_pending_write;

// A call of Whitewater, the callback of a durable write, or else a tick.
typedef struct ww_turn {
  STAILQ_ENTRY(ww_turn) link;
  json_t *call;
  ww_callback *durable;
  void *context;
  // The node's clock when the turn arrived.
  int64_t time;
} ww_turn;

typedef struct ww_node {
  LIST_ENTRY(ww_node) link;
  int64_t handle;
  int64_t id;
  int64_t seed;
  bool is_verbose;
  bool wants_stacks;
  // The result of `ww_adapter.start`.
  void *library;
  // It has failed or could not start. It may be in any state, so it is never called or freed.
  bool is_dead;

  // In nanoseconds: the time of the latest tick, the monotonic clock, which passes through the
  // times of the timers on its way there, and what the time of day adds to that clock.
  int64_t time;
  int64_t now;
  int64_t epoch;
  uint64_t kit_random;
  uint64_t libc_random;
  // In the order in which they run.
  LIST_HEAD(ww_timers, ww_timer) timers;
  int64_t timers_count;

  LIST_HEAD(ww_requests, ww_open_request) requests;
  int64_t requests_count;
  // The ids of the requests that it has received, as keys.
  json_t *served;

  // The current turn's output since its last write, or NULL.
  json_t *output;
  // Outputs that have not left yet. Each has at most one write, as an answer does.
  json_t *held;
  STAILQ_HEAD(ww_unsent_writes, ww_pending_write) unsent_writes;
  STAILQ_HEAD(ww_sent_writes, ww_pending_write) sent_writes;
  bool is_blocked;
  STAILQ_HEAD(ww_turns, ww_turn) waiting;
  // The status of the last output, and its members or NULL.
  ww_status status;
  json_t *members;
  int64_t stored_term;
  int64_t stored_vote;
  // The values of `ww_own`, by name.
  json_t *own;
  // The `request` of each deferred operation, by its id.
  json_t *deferred;

  // The current turn's call, or NULL.
  const ww_call *call;
  const char *refusal;
  bool is_deferred;
  // The kinds of access that are to fail next, and whether one has failed in the current turn.
  bool fails[WW_ACCESS_LOAD + 1];
  ww_call_when write_fails_when;
  bool has_failed_access;
} ww_node;

extern const ww_adapter *ww_the_adapter;
extern const char *ww_adapter_path;
// The node whose code is running, or NULL.
extern ww_node *ww_running;

// memory.c
void *ww_allocate(size_t size);
void ww_free_scratch(void);
[[gnu::format(printf, 1, 0)]] const char *ww_format(const char *format, va_list arguments);
[[gnu::format(printf, 1, 2)]] const char *ww_text(const char *format, ...);

// turns.c
ww_node *ww_new_node(const ww_call *start);
void ww_free_node(ww_node *node);
// The running node. Without one, it ends the process.
ww_node *ww_current(void);
// Each returns the node's answer, or NULL if it has nothing to say.
json_t *ww_take_call(ww_node *node, json_t *call);
json_t *ww_take_tick(ww_node *node);
json_t *ww_take_written(ww_node *node);

// output.c
bool ww_has_report(ww_reports report);
// Adds `later`, and takes its reference. `*output` may be NULL.
void ww_merge(json_t **output, json_t *later);
void ww_note_stack(ww_stack_at at);
// Holds the rest of a turn's output, and adds the status to the outputs from `first` on.
void ww_end_output(ww_node *node, size_t first, bool has_waited);

// errors.c
void ww_fail_next(ww_node *node, ww_access access, ww_call_when when);

// operations.c
// Ends the operation of the current call, unless it is deferred.
void ww_end_operation(ww_node *node);

// remarks.c
// Says whether what is printed from now on is wanted.
void ww_listen(bool is_verbose);
// Adds what the node has printed in this call, and its changed own values, to `answer`, which may
// be NULL.
json_t *ww_with_remarks(json_t *answer);

// timers.c
void ww_run_timers(ww_node *node, int64_t until);
void ww_free_timers(ww_node *node);

// network.c
void ww_deliver(ww_node *node, const json_t *envelope);
// Returns false if the message was no request, so that the adapter has to hear of it.
bool ww_lose_request(ww_node *node, const json_t *envelope);
ww_bytes ww_body_in(const json_t *envelope);
void ww_free_requests(ww_node *node);

// surroundings.c
void ww_seed_surroundings(ww_node *node);

// failures.c
void ww_catch_failures(void);
// Runs code of a node. Returns NULL, or the answer that reports its failure.
json_t *ww_guard(ww_node *node, ww_callback *work, void *context);

// stacks.c
enum { WW_ADDRESSES_MAX = 64, WW_FRAMES_MAX = 12 };

typedef struct ww_trace {
  uintptr_t addresses[WW_ADDRESSES_MAX];
  size_t count;
} ww_trace;

// Scratch memory. The frames of the library are innermost first.
typedef struct ww_frames {
  ww_frame *library;
  size_t library_count;
  // The innermost frame of the library or the adapter, or NULL.
  const ww_frame *innermost;
} ww_frames;

void ww_prepare_stacks(void);
// It is safe in a signal handler.
void ww_take_trace(ww_trace *trace);
// With `keeps_adapter`, the adapter's frames count as the library's.
ww_frames ww_frames_in(const ww_trace *trace, bool keeps_adapter);

#endif
