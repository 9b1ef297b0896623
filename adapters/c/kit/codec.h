// Converts between JSON and the structs of protocol.h, by the tables in protocol.c.
#ifndef WHITEWATER_CODEC_H
#define WHITEWATER_CODEC_H

#include "whitewater.h"

#include <jansson.h>

typedef enum ww_kind {
  WW_INTEGER,
  WW_BOOLEAN,
  WW_STRING,
  WW_BYTES,
  WW_WORD,
  WW_WORDS,
  WW_STRUCT,
} ww_kind;

// How a struct holds a field: as it is, behind a pointer, with a count, or with a flag `has_…`.
typedef enum ww_form { WW_VALUE, WW_POINTER, WW_LIST, WW_FLAGGED } ww_form;

typedef struct ww_field {
  const char *name;
  bool is_required;
  ww_form form;
  ww_kind kind;
  size_t offset;
  // The offset of the count or the flag.
  size_t companion;
  const char *const *words;
  const struct ww_type *type;
} ww_field;

typedef struct ww_type {
  size_t size;
  const ww_field *fields;
  size_t fields_count;
} ww_type;

#define WW_TYPE(name)                                                                              \
  const ww_type ww_##name##_type = {sizeof(ww_##name), name##_fields,                              \
                                    sizeof name##_fields / sizeof(ww_field)}

extern const ww_type ww_about_type, ww_call_type, ww_message_type, ww_output_type, ww_status_type;
extern const ww_type ww_members_type;

json_t *ww_encode(const ww_type *type, const void *value);
// The result is scratch memory, and points to the strings in `json`.
void *ww_decode(const ww_type *type, const json_t *json);

#endif
