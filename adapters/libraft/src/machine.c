// The state machine. Its state is in Whitewater, so it only reports what is applied.
#include "node.h"

void note_entries(raft_node *node, const ww_entry *entries, size_t count) {
  for (size_t i = 0; i < count; i++) {
    size_t index = (size_t)entries[i].index;
    if (index >= node->entries_capacity) {
      node->entries_capacity = 2 * index;
      node->entries = raft_realloc(node->entries, node->entries_capacity * sizeof *node->entries);
    }
    ww_entry *noted = &node->entries[index];
    raft_free((void *)noted->data);
    *noted =
        (ww_entry){.index = entries[i].index, .term = entries[i].term, .kind = entries[i].kind};
    if (noted->kind) noted->data = copy_text(entries[i].data);
  }
}

static const ww_entry *entry_at(const raft_node *node, int64_t index) {
  if ((size_t)index >= node->entries_capacity || node->entries[index].index != index) {
    ww_panic("the library applies an entry that it has neither loaded nor appended");
  }
  return &node->entries[index];
}

void report_own_entries(raft_node *node) {
  while (node->reported_index < (int64_t)raft_last_applied(&node->raft)) {
    const ww_entry *noted = entry_at(node, ++node->reported_index);
    if (!noted->kind) ww_panic("the library skips a command that it counts as applied");
    struct raft_entry *entry = library_entries(noted, 1);
    ww_entry applied = reported_entry(entry, noted->index);
    ww_apply(&applied);
    raft_free(entry->batch);
    raft_free(entry);
  }
}

static int on_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
  raft_node *node = fsm->data;
  report_own_entries(node);
  node->reported_index = (int64_t)raft_last_applied(&node->raft) + 1;
  raft_term term = (raft_term)entry_at(node, node->reported_index)->term;
  struct raft_entry entry = {term, RAFT_COMMAND, *command, nullptr};
  ww_entry applied = reported_entry(&entry, node->reported_index);
  ww_apply(&applied);
  *result = nullptr;
  return 0;
}

// The buffer is empty. disk.c gets the state from Whitewater before it stores the snapshot.
static int on_snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count) {
  if (injected_error(fsm->data, WW_ACCESS_SAVE)) return RAFT_IOERR;
  *buffers = allocate(1, sizeof **buffers);
  *count = 1;
  return 0;
}

// Whitewater has restored the state already, from `start` or from the write.
static int on_restore(struct raft_fsm *fsm, struct raft_buffer *state) {
  raft_node *node = fsm->data;
  if (injected_error(node, WW_ACCESS_LOAD)) return RAFT_IOERR;
  node->reported_index = node->snapshot->index;
  raft_free(state->base);
  return 0;
}

void connect_machine(struct raft_fsm *fsm) {
  fsm->version = 1;
  fsm->apply = on_apply;
  fsm->snapshot = on_snapshot;
  fsm->restore = on_restore;
}
