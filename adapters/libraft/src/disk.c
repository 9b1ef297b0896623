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

static int on_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *first_index,
                   struct raft_entry *entries[], size_t *count) {
  raft_node *node = io->impl;
  const ww_call *disk = node->start;
  int64_t first = disk->snapshot ? disk->snapshot->index + 1 : 1;
  if (disk->entries_count > 0) first = disk->entries[0].index;
  *term = (raft_term)disk->term;
  *vote = library_id(disk->vote);
  *snapshot = disk->snapshot ? library_snapshot(disk->snapshot) : NULL;
  *first_index = (raft_index)first;
  *entries = library_entries(disk->entries, disk->entries_count);
  *count = disk->entries_count;
  if (disk->snapshot) keep_snapshot(node, copy_snapshot(disk->snapshot));
  note_entries(node, disk->entries, disk->entries_count);
  node->next_index = first + (int64_t)disk->entries_count;
  return 0;
}

static int on_set_term(struct raft_io *io, raft_term term) {
  ww_store(&(ww_write){.has_term = true, .term = (int64_t)term, .has_vote = true, .vote = -1});
  return 0;
}

static int on_set_vote(struct raft_io *io, raft_id vote) {
  ww_store(&(ww_write){.has_vote = true, .vote = reported_id(vote)});
  return 0;
}

typedef struct log_append {
  raft_node *node;
  struct raft_io_append *request;
} log_append;

static void on_appended(void *context) {
  log_append append = *(log_append *)context;
  use_heap_of(append.node);
  raft_free(context);
  append.request->cb(append.request, 0);
  after_library(append.node);
}

static int on_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
  raft_node *node = io->impl;
  ww_entry *reported = ww_scratch(count, sizeof *reported);
  for (unsigned i = 0; i < count; i++) {
    reported[i] = reported_entry(&entries[i], node->next_index++);
  }
  note_entries(node, reported, count);
  request->cb = done;
  ww_store_async(&(ww_write){.entries = reported, .entries_count = count}, on_appended,
                 copy_bytes(&(log_append){node, request}, sizeof(log_append)));
  return 0;
}

static int on_truncate(struct raft_io *io, raft_index index) {
  raft_node *node = io->impl;
  // cowsql's versions call this before every append, and their libuv backend ignores that.
  if ((int64_t)index >= node->next_index) return 0;
  node->next_index = (int64_t)index;
  ww_store_async(&(ww_write){.truncate = (int64_t)index}, NULL, NULL);
  return 0;
}

typedef struct snapshot_put {
  raft_node *node;
  struct raft_io_snapshot_put *request;
  const struct raft_snapshot *snapshot;
  // The entries to keep before its end. It is 0 for a snapshot from the leader.
  int64_t trailing;
  ww_snapshot *stored;
} snapshot_put;

static void on_snapshot_stored(void *context) {
  snapshot_put put = *(snapshot_put *)context;
  use_heap_of(put.node);
  raft_free(context);
  keep_snapshot(put.node, put.stored);
  int64_t unneeded = put.stored->index - put.trailing;
  if (put.trailing > 0 && unneeded > 0) {
    ww_store_async(&(ww_write){.compact = unneeded}, NULL, NULL);
  }
  put.request->cb(put.request, 0);
  after_library(put.node);
}

static int on_snapshot_put(struct raft_io *io, unsigned trailing,
                           struct raft_io_snapshot_put *request,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb done) {
  raft_node *node = io->impl;
  snapshot_put *put = allocate(1, sizeof *put);
  *put = (snapshot_put){node, request, snapshot, trailing, NULL};
  request->cb = done;
  if (trailing > 0) {
    node->unfilled = put;
    report_own_entries(node);
    ww_report(&(ww_output){.wants_snapshot = true});
    return 0;
  }
  ww_snapshot received = reported_snapshot(snapshot);
  put->stored = copy_snapshot(&received);
  node->next_index = received.index + 1;
  ww_store_async(&(ww_write){.snapshot = &received}, on_snapshot_stored, put);
  return 0;
}

void take_offer(raft_node *node, const ww_snapshot *offer) {
  snapshot_put *put = node->unfilled;
  // The library has no call for a snapshot, but with this threshold, it takes one at its next
  // entry.
  raft_set_snapshot_threshold(&node->raft, put ? node->snapshot_threshold : 1);
  if (!put) return;
  ww_snapshot taken = reported_snapshot(put->snapshot);
  if (offer->index < taken.index) return;
  node->unfilled = NULL;
  if (offer->index > taken.index) {
    // The state at that index is gone, because the node has applied more meanwhile.
    put->request->cb(put->request, RAFT_CANCELED);
    raft_free(put);
    return;
  }
  taken.data = offer->data;
  put->stored = copy_snapshot(&taken);
  ww_store_async(&(ww_write){.taken = &taken}, on_snapshot_stored, put);
}

typedef struct snapshot_get {
  raft_node *node;
  struct raft_io_snapshot_get *request;
} snapshot_get;

static void on_snapshot_read(void *context) {
  snapshot_get get = *(snapshot_get *)context;
  raft_free(context);
  get.request->cb(get.request, library_snapshot(get.node->snapshot), 0);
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
