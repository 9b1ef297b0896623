// What the files of the adapter share.
#ifndef NODE_H
#define NODE_H

#include "whitewater.h"

#include <raft.h>
#include <sys/queue.h>

// cowsql's versions have this macro, and other structs than 0.15.
#ifdef RAFT_VERSION_NUMBER
#define IS_COWSQL 1
#else
#define IS_COWSQL 0
#endif

enum { TICK_MILLISECONDS = 100, MILLISECOND = 1000000 };

typedef struct raft_node {
  struct raft raft;
  struct raft_io io;
  struct raft_fsm fsm;
  struct raft_tracer tracer;
  LIST_HEAD(heap_blocks, heap_block) heap;

  // Valid only while the node starts.
  const ww_call *start;
  raft_io_tick_cb tick;
  int64_t tick_nanoseconds;
  int64_t timer;
  raft_io_recv_cb receive;

  // The host has called `raft_close`, or the library has given up after an error.
  bool is_ending;
  // The callback of `close`, or NULL before that call.
  raft_io_close_cb closed;
  // The writes, and the commands and changes, whose callbacks are still to come.
  int64_t open_writes;
  int64_t open_requests;

  // Each entry that the library has loaded or appended, by its index. The state machine hears only
  // of commands, and not of their terms.
  ww_entry *entries;
  size_t entries_capacity;
  int64_t reported_index;
  // The index of the next entry on disk, which `append` does not pass.
  int64_t next_index;
  // The library has got an injected error since the last `after_library`.
  bool has_error;
  // A write has failed, so the log in memory may differ from that on disk.
  bool is_parted;
  // The appends under way that store nothing. Those behind them fail too, or the log had a hole.
  int64_t lost_appends;

  // The newest durable snapshot, or NULL.
  ww_snapshot *snapshot;
  // A snapshot of the library that waits for its data from Whitewater, or NULL.
  struct snapshot_put *unfilled;
  unsigned snapshot_threshold;
} raft_node;

// heap.c
// Makes `node` the owner of all memory that is allocated from now on.
raft_node *use_heap_of(void *node);
void free_heap(raft_node *node);
void *allocate(size_t count, size_t size);
void *copy_bytes(const void *bytes, size_t size);
char *copy_text(const char *text);

// translate.c. Results of Whitewater's types are scratch memory, and the others belong to the heap.
// libraft's ids start at 1, and its 0 is Whitewater's -1.
raft_id library_id(int64_t id);
int64_t reported_id(raft_id id);
const char *address_of(raft_id id);
const ww_members *reported_members(const struct raft_configuration *configuration);
ww_entry reported_entry(const struct raft_entry *entry, int64_t index);
struct raft_entry *library_entries(const ww_entry *entries, size_t count);
ww_snapshot reported_snapshot(const struct raft_snapshot *snapshot);
struct raft_snapshot *library_snapshot(const ww_snapshot *snapshot);

// disk.c
void connect_disk(struct raft_io *io);
void take_offer(raft_node *node, const ww_snapshot *offer);
void cancel_unfilled_snapshot(raft_node *node);
// RAFT_IOERR if the test wants this access to fail at once, or else 0.
int injected_error(raft_node *node, ww_access access);

// closing.c
void connect_closing(struct raft_io *io);
void shut_down(raft_node *node);
// Follows the callback of each of `open_writes`, instead of `after_library`.
void after_write(raft_node *node);

// wire.c
void connect_wire(struct raft_io *io);
void deliver(raft_node *node, const ww_packet *packet);

// machine.c
void connect_machine(struct raft_fsm *fsm);
void note_entries(raft_node *node, const ww_entry *entries, size_t count);
// Reports the entries that the library has applied by itself: barriers and configurations.
void report_own_entries(raft_node *node);

// changes.c
void change_members(raft_node *node, const ww_call *call);

// main.c
// Follows every call into the library.
void after_library(raft_node *node);

#endif
