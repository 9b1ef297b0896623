#include "codec.h"

#include <string.h>

static json_t *encode_field(const ww_field *field, const char *owner);
static json_t *encode_item(const ww_field *field, const void *item);
static void decode_struct(const ww_type *type, const json_t *json, char *owner);
static void decode_item(const ww_field *field, const json_t *json, void *item);

json_t *ww_encode(const ww_type *type, const void *value) {
  json_t *object = json_object();
  for (size_t i = 0; i < type->fields_count; i++) {
    json_t *json = encode_field(&type->fields[i], (const char *)value);
    if (json) json_object_set_new_nocheck(object, type->fields[i].name, json);
  }
  return object;
}

void *ww_decode(const ww_type *type, const json_t *json) {
  void *value = ww_scratch(1, type->size);
  decode_struct(type, json, (char *)value);
  return value;
}

static size_t size_of_item(const ww_field *field) {
  switch (field->kind) {
  case WW_INTEGER:
  case WW_WORDS:
    return sizeof(int64_t);
  case WW_BOOLEAN:
    return sizeof(bool);
  case WW_STRING:
    return sizeof(const char *);
  case WW_BYTES:
    return sizeof(ww_bytes);
  case WW_WORD:
    return sizeof(int);
  case WW_STRUCT:
    break;
  }
  return field->type->size;
}

static bool is_zero(const char *bytes, size_t size) {
  for (size_t i = 0; i < size; i++) {
    if (bytes[i] != 0) return false;
  }
  return true;
}

static json_t *encode_list(const ww_field *field, const char *items, size_t count) {
  json_t *list = json_array();
  for (size_t i = 0; i < count; i++) {
    json_array_append_new(list, encode_item(field, items + i * size_of_item(field)));
  }
  return list;
}

// NULL if the field is left out.
static json_t *encode_field(const ww_field *field, const char *owner) {
  const char *place = owner + field->offset;
  if (field->form == WW_FLAGGED) {
    return *(const bool *)(owner + field->companion) ? encode_item(field, place) : nullptr;
  }
  if (field->form == WW_VALUE) {
    bool is_present = field->is_required || !is_zero(place, size_of_item(field));
    return is_present ? encode_item(field, place) : nullptr;
  }
  const char *target = *(const char *const *)place;
  if (!target) return field->is_required ? json_array() : nullptr;
  if (field->form == WW_POINTER) return encode_item(field, target);
  return encode_list(field, target, *(const size_t *)(owner + field->companion));
}

// A library can pass any bytes. If they are not UTF-8, only their ASCII is kept.
static json_t *encode_string(const char *text) {
  json_t *json = json_string(text);
  if (json) return json;
  size_t size = strlen(text);
  char *ascii = (char *)ww_scratch(size + 1, 1);
  for (size_t i = 0; i < size; i++) {
    ascii[i] = (char)((unsigned char)text[i] < 0x80 ? text[i] : '?');
  }
  return json_string(ascii);
}

static json_t *encode_words(const char *const *words, uint64_t bits) {
  json_t *list = json_array();
  for (size_t i = 0; words[i]; i++) {
    if ((bits >> i) & 1) json_array_append_new(list, json_string_nocheck(words[i]));
  }
  return list;
}

// Whitewater rejects a `null`, and names the field.
static json_t *encode_word(const char *const *words, int number) {
  for (int i = 0; words[i]; i++) {
    if (i + 1 == number) return json_string_nocheck(words[i]);
  }
  return json_null();
}

static json_t *encode_item(const ww_field *field, const void *item) {
  switch (field->kind) {
  case WW_INTEGER:
    return json_integer(*(const int64_t *)item);
  case WW_BOOLEAN:
    return json_boolean(*(const bool *)item);
  case WW_STRING: {
    const char *text = *(const char *const *)item;
    return text ? encode_string(text) : json_null();
  }
  case WW_BYTES: {
    const ww_bytes *bytes = (const ww_bytes *)item;
    return json_string_nocheck(ww_base64(bytes->data, bytes->size));
  }
  case WW_WORD:
    return encode_word(field->words, *(const int *)item);
  case WW_WORDS:
    return encode_words(field->words, *(const uint64_t *)item);
  case WW_STRUCT:
    break;
  }
  return ww_encode(field->type, item);
}

static void decode_field(const ww_field *field, const json_t *json, char *owner) {
  char *place = owner + field->offset;
  if (field->form == WW_POINTER) {
    *(void **)place = ww_decode(field->type, json);
  } else if (field->form == WW_LIST) {
    size_t count = json_array_size(json);
    char *items = (char *)ww_scratch(count, size_of_item(field));
    for (size_t i = 0; i < count; i++) {
      decode_item(field, json_array_get(json, i), items + i * size_of_item(field));
    }
    *(void **)place = items;
    *(size_t *)(owner + field->companion) = count;
  } else {
    if (field->form == WW_FLAGGED) *(bool *)(owner + field->companion) = true;
    decode_item(field, json, place);
  }
}

static void decode_struct(const ww_type *type, const json_t *json, char *owner) {
  size_t left = json_object_size(json);
  for (size_t i = 0; i < type->fields_count && left > 0; i++) {
    const json_t *part = json_object_get(json, type->fields[i].name);
    if (!part) continue;
    decode_field(&type->fields[i], part, owner);
    left--;
  }
}

// The number of a word, from 1. It is 0 for a word that this kit does not know.
static int decode_word(const char *const *words, const json_t *json) {
  for (int i = 0; words[i] && json_is_string(json); i++) {
    if (strcmp(words[i], json_string_value(json)) == 0) return i + 1;
  }
  return 0;
}

static void decode_item(const ww_field *field, const json_t *json, void *item) {
  switch (field->kind) {
  case WW_INTEGER:
    *(int64_t *)item = json_integer_value(json);
    break;
  case WW_BOOLEAN:
    *(bool *)item = json_is_true(json);
    break;
  case WW_STRING:
    *(const char **)item = json_string_value(json);
    break;
  case WW_BYTES:
    *(ww_bytes *)item = ww_unbase64(json_string_value(json));
    break;
  case WW_WORD:
    *(int *)item = decode_word(field->words, json);
    break;
  case WW_WORDS:
    for (size_t i = 0; i < json_array_size(json); i++) {
      int number = decode_word(field->words, json_array_get(json, i));
      if (number > 0) *(uint64_t *)item |= UINT64_C(1) << (number - 1);
    }
    break;
  case WW_STRUCT:
    decode_struct(field->type, json, (char *)item);
    break;
  }
}
