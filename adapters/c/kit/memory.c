// Memory that lasts for one turn of a node.
#include "kit.h"

#include <stdlib.h>

typedef union block {
  union block *next;
  max_align_t alignment;
} block;

static block *blocks;

void *ww_allocate(size_t size) {
  void *memory = calloc(1, size);
  if (!memory) ww_adapter_error("out of memory");
  return memory;
}

void *ww_scratch(size_t count, size_t size) {
  if (size > 0 && count > (SIZE_MAX - sizeof(block)) / size) ww_adapter_error("out of memory");
  block *added = (block *)ww_allocate(sizeof(block) + count * size);
  added->next = blocks;
  blocks = added;
  return added + 1;
}

void ww_free_scratch(void) {
  while (blocks) {
    block *next = blocks->next;
    free(blocks);
    blocks = next;
  }
}

const char *ww_format(const char *format, va_list arguments) {
  va_list copy;
  va_copy(copy, arguments);
  int length = vsnprintf(nullptr, 0, format, copy);
  va_end(copy);
  if (length < 0) return format;
  char *text = (char *)ww_scratch((size_t)length + 1, 1);
  vsnprintf(text, (size_t)length + 1, format, arguments);
  return text;
}

const char *ww_text(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const char *text = ww_format(format, arguments);
  va_end(arguments);
  return text;
}
