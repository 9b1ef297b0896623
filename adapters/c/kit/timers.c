// The timers of a node.
#include "kit.h"

#include <stdlib.h>

enum { TIMERS_PER_TURN_MAX = 100000 };

typedef struct ww_timer {
  LIST_ENTRY(ww_timer) link;
  int64_t id;
  // It runs in the first turn that arrives at this time or later.
  int64_t due;
  ww_callback *callback;
  void *context;
} ww_timer;

int64_t ww_after(int64_t nanoseconds, ww_callback *callback, void *context) {
  ww_node *node = ww_current();
  ww_timer *timer = (ww_timer *)ww_allocate(sizeof *timer);
  timer->id = ++node->timers_count;
  timer->callback = callback;
  timer->context = context;
  if (nanoseconds > 0 && __builtin_add_overflow(node->now, nanoseconds, &timer->due)) {
    timer->due = INT64_MAX;
  }
  ww_timer *previous = nullptr;
  ww_timer *other = nullptr;
  LIST_FOREACH(other, &node->timers, link) {
    if (other->due <= timer->due) previous = other;
  }
  if (previous) {
    LIST_INSERT_AFTER(previous, timer, link);
  } else {
    LIST_INSERT_HEAD(&node->timers, timer, link);
  }
  return timer->id;
}

bool ww_cancel(int64_t timer) {
  ww_timer *found = LIST_FIRST(&ww_current()->timers);
  while (found && found->id != timer) {
    found = LIST_NEXT(found, link);
  }
  if (!found) return false;
  LIST_REMOVE(found, link);
  free(found);
  return true;
}

static ww_timer take_first(ww_node *node) {
  ww_timer *first = LIST_FIRST(&node->timers);
  // NOLINTNEXTLINE(clang-analyzer-unix.Malloc): LIST_REMOVE has moved the head of the list.
  ww_timer timer = *first;
  LIST_REMOVE(first, link);
  free(first);
  return timer;
}

// A timer sees the time at which it was due, even between two ticks. Otherwise timeouts that differ
// by less than a tick would expire together for ever.
void ww_run_timers(ww_node *node, int64_t until) {
  for (int count = 0; !LIST_EMPTY(&node->timers); count++) {
    if (LIST_FIRST(&node->timers)->due > until) break;
    if (count == TIMERS_PER_TURN_MAX) {
      ww_panic("the node runs %d timers within one tick, and never waits", count);
    }
    ww_timer timer = take_first(node);
    if (timer.due > node->now) node->now = timer.due;
    timer.callback(timer.context);
  }
  if (until > node->now) node->now = until;
}

void ww_free_timers(ww_node *node) {
  while (!LIST_EMPTY(&node->timers)) {
    take_first(node);
  }
}
