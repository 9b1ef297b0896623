// A heap for each node, so that a crash frees its memory without running the library. New memory is
// zeroed, because the library stores and sends some that it has not initialized. Freed memory is
// zeroed too, and not reused soon, so that a use after free reads the same in every process.
#include "node.h"

#include <stdlib.h>
#include <string.h>

typedef struct heap_block {
  LIST_ENTRY(heap_block) link;
  size_t size;
  max_align_t data[];
} heap_block;

// The library asks for more only after it has read a wrong length, and then gets an error.
enum { SIZE_LIMIT = 1 << 30 };

// So many later calls of `free` pass before a block returns to the system.
enum { QUARANTINE = 1 << 16 };

static raft_node *owner;

static heap_block *block_of(void *memory) {
  return (heap_block *)((char *)memory - offsetof(heap_block, data));
}

static void *on_calloc(void *context, size_t count, size_t size) {
  if (size > 0 && count > SIZE_LIMIT / size) return nullptr;
  heap_block *block = calloc(1, sizeof *block + count * size);
  if (!block) return nullptr;
  block->size = count * size;
  LIST_INSERT_HEAD(&owner->heap, block, link);
  return block->data;
}

void *allocate(size_t count, size_t size) {
  void *memory = on_calloc(nullptr, count, size);
  if (!memory) ww_adapter_error("out of memory");
  return memory;
}

void *copy_bytes(const void *bytes, size_t size) {
  void *copy = allocate(size, 1);
  return size > 0 ? memcpy(copy, bytes, size) : copy;
}

char *copy_text(const char *text) {
  return text ? copy_bytes(text, strlen(text) + 1) : nullptr;
}

static void *on_malloc(void *context, size_t size) {
  return on_calloc(context, size, 1);
}

static void on_free(void *context, void *memory) {
  if (!memory) return;
  heap_block *block = block_of(memory);
  LIST_REMOVE(block, link);
#ifdef __SANITIZE_ADDRESS__
  free(block);
#else
  // With the links gone, a second `free` of this block crashes in `LIST_REMOVE`.
  memset(block, 0, sizeof *block + block->size);
  static heap_block *freed[QUARANTINE];
  static size_t oldest;
  free(freed[oldest]);
  freed[oldest] = block;
  oldest = (oldest + 1) % QUARANTINE;
#endif
}

static void *on_realloc(void *context, void *memory, size_t size) {
  void *moved = allocate(size, 1);
  if (!memory) return moved;
  size_t old_size = block_of(memory)->size;
  memcpy(moved, memory, old_size < size ? old_size : size);
  on_free(context, memory);
  return moved;
}

raft_node *use_heap_of(void *node) {
  // Only the libuv backend asks for aligned memory.
  static struct raft_heap heap = {
      .malloc = on_malloc, .free = on_free, .calloc = on_calloc, .realloc = on_realloc};
  raft_heap_set(&heap);
  owner = node;
  return owner;
}

void free_heap(raft_node *node) {
  heap_block *block = LIST_FIRST(&node->heap);
  while (block) {
    heap_block *next = LIST_NEXT(block, link);
    free(block);
    block = next;
  }
}
