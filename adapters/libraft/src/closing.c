// The clean shutdown: `raft_close`, and the `close` of `raft_io`, which waits for the writes.
#include "node.h"

static void on_closed(struct raft *raft) {
  raft_node *node = raft->io->impl;
  ww_report(&(ww_output){.shut_down = &(ww_shut_down){node->open_requests}});
}

static void finish_closing(void *context) {
  raft_node *node = use_heap_of(context);
  node->closed(&node->io);
}

// It runs after the callbacks of the messages that were sent.
static void finish_closing_if_idle(raft_node *node) {
  if (node->closed && node->open_writes == 0) ww_after(0, finish_closing, node);
}

static void on_close(struct raft_io *io, raft_io_close_cb closed) {
  raft_node *node = io->impl;
  ww_cancel(node->timer);
  cancel_unfilled_snapshot(node);
  node->closed = closed;
  finish_closing_if_idle(node);
}

void after_write(raft_node *node) {
  after_library(node);
  node->open_writes--;
  finish_closing_if_idle(node);
}

void shut_down(raft_node *node) {
  node->is_ending = true;
  raft_close(&node->raft, on_closed);
}

void connect_closing(struct raft_io *io) {
  io->close = on_close;
}
