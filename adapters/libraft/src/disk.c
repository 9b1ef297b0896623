// The storage half of `raft_io`. The term and the vote block, and all other writes are
// asynchronous.
#include "node.h"

// Keeps what `library_snapshot` reads.
static ww_snapshot *copy_snapshot(const ww_snapshot *snapshot) {
  ww_snapshot copy = {.index = snapshot->index,
                      .term = snapshot->term,
                      .data = copy_text(snapshot->data),
                      .extra = copy_text(snapshot->extra)};
  return copy_bytes(&copy, sizeof copy);
}

static void keep_snapshot(raft_node *node, ww_snapshot *snapshot) {
  if (node->snapshot) {
    raft_free((void *)node->snapshot->data);
    raft_free((void *)node->snapshot->extra);
    raft_free(node->snapshot);
  }
  node->snapshot = snapshot;
}

int injected_error(raft_node *node, ww_access access) {
  if (!ww_storage_fails(access)) return 0;
  node->has_error = true;
  return RAFT_IOERR;
}

// What a test wants of a write.
typedef struct write_fault {
  bool fails;
  bool stores_nothing;
  // The kit has already reported the error.
  bool is_raised;
} write_fault;

static write_fault next_write_fault(void) {
  if (ww_storage_fails(WW_ACCESS_WRITE)) return (write_fault){true, true, true};
  ww_call_when when = ww_write_fails_late();
  return (write_fault){when != 0, when == WW_CALL_WHEN_LATE, false};
}

// The result of a write that has ended.
static int result_of(raft_node *node, write_fault fault) {
  if (!fault.fails) return 0;
  if (!fault.is_raised) ww_raise();
  node->has_error = true;
  return RAFT_IOERR;
}

static void change_memory(ww_memory_change change) {
  ww_report(&(ww_output){.memory = &change, .memory_count = 1});
}

static int on_bootstrap(struct raft_io *io, const struct raft_configuration *configuration) {
  raft_node *node = io->impl;
  if (node->start->term != 0) return RAFT_CANTBOOTSTRAP;
  struct raft_entry entry = {.term = 1, .type = RAFT_CHANGE};
  raft_configuration_encode(configuration, &entry.buf);
  ww_entry *first = ww_scratch(1, sizeof *first);
  *first = reported_entry(&entry, 1);
  raft_free(entry.buf.base);
  ww_store(&(ww_write){.entries = first, .entries_count = 1, .has_term = true, .term = 1});

  ww_call *disk = ww_scratch(1, sizeof *disk);
  *disk = (ww_call){.term = 1, .vote = -1, .entries = first, .entries_count = 1};
  node->start = disk;
  return 0;
}

// After a failed write, the disk's log can contradict the snapshot. Whitewater would assume that a
// start discards such a log, but the library keeps it.
static void report_kept_entries(const ww_call *disk) {
  for (size_t i = 1; disk->snapshot && i < disk->entries_count; i++) {
    const ww_entry *previous = &disk->entries[i - 1];
    if (previous->index != disk->snapshot->index || previous->term == disk->snapshot->term)
      continue;
    change_memory(
        (ww_memory_change){.entries = disk->entries + i, .entries_count = disk->entries_count - i});
  }
}

static int on_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *first_index,
                   struct raft_entry *entries[], size_t *count) {
  raft_node *node = io->impl;
  if (injected_error(node, WW_ACCESS_READ)) return RAFT_IOERR;
  const ww_call *disk = node->start;
  int64_t first = disk->snapshot ? disk->snapshot->index + 1 : 1;
  if (disk->entries_count > 0) first = disk->entries[0].index;
  *term = (raft_term)disk->term;
  *vote = library_id(disk->vote);
  *snapshot = disk->snapshot ? library_snapshot(disk->snapshot) : nullptr;
  *first_index = (raft_index)first;
  *entries = library_entries(disk->entries, disk->entries_count);
  *count = disk->entries_count;
  if (disk->snapshot) keep_snapshot(node, copy_snapshot(disk->snapshot));
  note_entries(node, disk->entries, disk->entries_count);
  report_kept_entries(disk);
  node->next_index = first + (int64_t)disk->entries_count;
  return 0;
}

static int store_state(raft_node *node, ww_write write) {
  write_fault fault = next_write_fault();
  if (!fault.is_raised) ww_store(fault.stores_nothing ? &(ww_write){} : &write);
  return result_of(node, fault);
}

static int on_set_term(struct raft_io *io, raft_term term) {
  ww_write write = {.has_term = true, .term = (int64_t)term, .has_vote = true, .vote = -1};
  return store_state(io->impl, write);
}

static int on_set_vote(struct raft_io *io, raft_id vote) {
  return store_state(io->impl, (ww_write){.has_vote = true, .vote = reported_id(vote)});
}

typedef struct log_append {
  raft_node *node;
  struct raft_io_append *request;
  write_fault fault;
  bool is_lost;
} log_append;

static void on_appended(void *context) {
  log_append append = *(log_append *)context;
  raft_node *node = use_heap_of(append.node);
  raft_free(context);
  node->lost_appends -= append.is_lost;
  int error = result_of(node, append.fault) || append.is_lost ? RAFT_IOERR : 0;
  append.request->cb(append.request, error);
  // The library may have dropped the entries.
  if (error)
    change_memory((ww_memory_change){.truncate = (int64_t)raft_last_index(&node->raft) + 1});
  after_write(node);
}

static ww_entry *reported_entries(const struct raft_entry entries[], unsigned count,
                                  int64_t first) {
  ww_entry *reported = ww_scratch(count, sizeof *reported);
  for (unsigned i = 0; i < count; i++) {
    reported[i] = reported_entry(&entries[i], first + i);
  }
  return reported;
}

static int on_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
  raft_node *node = io->impl;
  // An error comes through the callback, after an empty write that keeps the callbacks in order.
  log_append append = {node, request, next_write_fault()};
  append.is_lost = append.fault.stores_nothing || node->lost_appends > 0;
  if (append.fault.fails) node->is_parted = true;
  ww_write write = {.disk_only = node->is_parted};
  if (append.is_lost) {
    node->lost_appends++;
  } else {
    write.entries = reported_entries(entries, count, node->next_index);
    write.entries_count = count;
    node->next_index += count;
  }
  const ww_entry *in_memory = write.entries;
  if (node->is_parted) {
    in_memory = reported_entries(entries, count, (int64_t)raft_last_index(&node->raft) - count + 1);
    change_memory((ww_memory_change){.entries = in_memory, .entries_count = count});
  }
  note_entries(node, in_memory, count);
  request->cb = done;
  node->open_writes++;
  ww_store_async(&write, on_appended, copy_bytes(&append, sizeof append));
  return 0;
}

static int on_truncate(struct raft_io *io, raft_index index) {
  raft_node *node = io->impl;
  if (node->is_parted) change_memory((ww_memory_change){.truncate = (int64_t)index});
  // cowsql's versions call this before every append, and their libuv backend ignores that.
  if ((int64_t)index >= node->next_index) return 0;
  node->next_index = (int64_t)index;
  ww_store_async(&(ww_write){.truncate = (int64_t)index, .disk_only = node->is_parted}, nullptr,
                 nullptr);
  return 0;
}

typedef struct snapshot_put {
  raft_node *node;
  struct raft_io_snapshot_put *request;
  const struct raft_snapshot *snapshot;
  // The entries to keep before its end. It is 0 for a snapshot from the leader.
  int64_t trailing;
  // NULL if the write stores nothing.
  ww_snapshot *stored;
  write_fault fault;
} snapshot_put;

static void on_snapshot_stored(void *context) {
  snapshot_put put = *(snapshot_put *)context;
  use_heap_of(put.node);
  raft_free(context);
  if (put.stored) keep_snapshot(put.node, put.stored);
  int64_t unneeded = (int64_t)put.snapshot->index - put.trailing;
  if (!put.fault.fails && put.trailing > 0 && unneeded > 0) {
    ww_store_async(&(ww_write){.compact = unneeded}, nullptr, nullptr);
  }
  put.request->cb(put.request, result_of(put.node, put.fault));
  after_write(put.node);
}

static void store_snapshot(snapshot_put *put, const ww_snapshot *snapshot) {
  raft_node *node = put->node;
  bool is_received = put->trailing == 0;
  ww_write write = {};
  put->fault = next_write_fault();
  if (!put->fault.stores_nothing) {
    put->stored = copy_snapshot(snapshot);
    *(is_received ? &write.snapshot : &write.taken) = snapshot;
    if (is_received) node->next_index = snapshot->index + 1;
  } else if (is_received) {
    // The library has already replaced its log in memory.
    node->is_parted = true;
    change_memory((ww_memory_change){.snapshot = snapshot});
  }
  node->open_writes++;
  ww_store_async(&write, on_snapshot_stored, put);
}

static int on_snapshot_put(struct raft_io *io, unsigned trailing,
                           struct raft_io_snapshot_put *request,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb done) {
  raft_node *node = io->impl;
  snapshot_put *put = allocate(1, sizeof *put);
  *put = (snapshot_put){node, request, snapshot, trailing};
  request->cb = done;
  if (trailing > 0) {
    node->unfilled = put;
    report_own_entries(node);
    ww_report(&(ww_output){.wants_snapshot = true});
    return 0;
  }
  ww_snapshot received = reported_snapshot(snapshot);
  store_snapshot(put, &received);
  return 0;
}

void cancel_unfilled_snapshot(raft_node *node) {
  snapshot_put *put = node->unfilled;
  if (!put) return;
  node->unfilled = nullptr;
  put->request->cb(put->request, RAFT_CANCELED);
  raft_free(put);
}

void take_offer(raft_node *node, const ww_snapshot *offer) {
  snapshot_put *put = node->unfilled;
  // The library has no call for a snapshot, but with this threshold, it takes one at its next
  // entry.
  raft_set_snapshot_threshold(&node->raft, put ? node->snapshot_threshold : 1);
  if (!put) return;
  ww_snapshot taken = reported_snapshot(put->snapshot);
  if (offer->index < taken.index) return;
  if (offer->index > taken.index) {
    // The state at that index is gone, because the node has applied more meanwhile.
    cancel_unfilled_snapshot(node);
    return;
  }
  node->unfilled = nullptr;
  taken.data = offer->data;
  store_snapshot(put, &taken);
}

typedef struct snapshot_get {
  raft_node *node;
  struct raft_io_snapshot_get *request;
} snapshot_get;

static void on_snapshot_read(void *context) {
  snapshot_get get = *(snapshot_get *)context;
  raft_free(context);
  int error = injected_error(get.node, WW_ACCESS_READ);
  get.request->cb(get.request, error ? nullptr : library_snapshot(get.node->snapshot), error);
  after_library(get.node);
}

static int on_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request,
                           raft_io_snapshot_get_cb done) {
  raft_node *node = io->impl;
  if (!node->snapshot) return RAFT_NOTFOUND;
  request->cb = done;
  ww_after(0, on_snapshot_read, copy_bytes(&(snapshot_get){node, request}, sizeof(snapshot_get)));
  return 0;
}

void connect_disk(struct raft_io *io) {
  io->bootstrap = on_bootstrap;
  io->load = on_load;
  io->set_term = on_set_term;
  io->set_vote = on_set_vote;
  io->append = on_append;
  io->truncate = on_truncate;
  io->snapshot_put = on_snapshot_put;
  io->snapshot_get = on_snapshot_get;
}
