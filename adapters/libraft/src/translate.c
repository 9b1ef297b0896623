// Translates ids, entries and snapshots between libraft and Whitewater.
#include "node.h"

#include <stdlib.h>
#include <string.h>

enum { NUMBER_DIGITS_MAX = 24 };

raft_id library_id(int64_t id) {
  return (raft_id)id + 1;
}

int64_t reported_id(raft_id id) {
  return (int64_t)id - 1;
}

const char *address_of(raft_id id) {
  char *address = ww_scratch(NUMBER_DIGITS_MAX, 1);
  snprintf(address, NUMBER_DIGITS_MAX, "%llu", id);
  return address;
}

static const char *text_of(struct raft_buffer buffer) {
  char *text = ww_scratch(buffer.len + 1, 1);
  return buffer.len > 0 ? memcpy(text, buffer.base, buffer.len) : text;
}

static uint64_t read_number(const char **cursor) {
  uint64_t number = 0;
  for (unsigned shift = 0; shift < 64; shift += 8) {
    number |= (uint64_t)(unsigned char)*(*cursor)++ << shift;
  }
  return number;
}

// 0.15 does not export its decoder. After a version byte and the count, each server has an id, an
// address and a role.
static struct raft_configuration decode_configuration(const char *encoded) {
  const char *cursor = encoded + 1;
  struct raft_configuration configuration;
  raft_configuration_init(&configuration);
  for (uint64_t left = read_number(&cursor); left > 0; left--) {
    raft_id id = read_number(&cursor);
    const char *address = cursor;
    cursor += strlen(address) + 1;
    raft_configuration_add(&configuration, id, address, *cursor++);
  }
  return configuration;
}

// A spare gets no entries and has no vote, so Whitewater does not count it as a member.
const ww_members *reported_members(const struct raft_configuration *configuration) {
  int64_t *voters = ww_scratch(configuration->n, sizeof *voters);
  int64_t *learners = ww_scratch(configuration->n, sizeof *learners);
  ww_members *members = ww_scratch(1, sizeof *members);
  *members = (ww_members){.voters = voters, .learners = learners};
  for (unsigned i = 0; i < configuration->n; i++) {
    const struct raft_server *server = &configuration->servers[i];
    if (server->role == RAFT_VOTER) voters[members->voters_count++] = reported_id(server->id);
    if (server->role == RAFT_STANDBY) learners[members->learners_count++] = reported_id(server->id);
  }
  return members;
}

ww_entry reported_entry(const struct raft_entry *entry, int64_t index) {
  ww_entry reported = {.index = index, .term = (int64_t)entry->term};
  if (entry->type == RAFT_COMMAND) {
    reported.data = text_of(entry->buf);
    return reported;
  }
  reported.kind = entry->type == RAFT_BARRIER ? WW_ENTRY_NO_OP : WW_ENTRY_CONFIGURATION;
  reported.data = ww_base64(entry->buf.base, entry->buf.len);
  if (entry->type == RAFT_CHANGE) {
    struct raft_configuration configuration = decode_configuration(entry->buf.base);
    reported.members = reported_members(&configuration);
    raft_configuration_close(&configuration);
  }
  return reported;
}

static ww_bytes bytes_of(const ww_entry *entry) {
  if (entry->kind) return ww_unbase64(entry->data);
  return (ww_bytes){entry->data, entry->data ? strlen(entry->data) : 0};
}

// All data is in one batch, as the library expects of loaded and received entries.
struct raft_entry *library_entries(const ww_entry *entries, size_t count) {
  if (count == 0) return nullptr;
  size_t size = 0;
  for (size_t i = 0; i < count; i++) {
    size += bytes_of(&entries[i]).size;
  }
  char *batch = allocate(size, 1);
  char *next = batch;
  struct raft_entry *result = allocate(count, sizeof *result);
  for (size_t i = 0; i < count; i++) {
    ww_bytes bytes = bytes_of(&entries[i]);
    if (bytes.size > 0) memcpy(next, bytes.data, bytes.size);
    result[i] =
        (struct raft_entry){(raft_term)entries[i].term, RAFT_COMMAND, {next, bytes.size}, batch};
    if (entries[i].kind == WW_ENTRY_NO_OP) result[i].type = RAFT_BARRIER;
    if (entries[i].kind == WW_ENTRY_CONFIGURATION) result[i].type = RAFT_CHANGE;
    next += bytes.size;
  }
  return result;
}

// `extra` has the index of the configuration, a space, and the configuration.
ww_snapshot reported_snapshot(const struct raft_snapshot *snapshot) {
  struct raft_buffer encoded;
  raft_configuration_encode(&snapshot->configuration, &encoded);
  const char *configuration = ww_base64(encoded.base, encoded.len);
  raft_free(encoded.base);
  size_t size = NUMBER_DIGITS_MAX + strlen(configuration);
  char *extra = ww_scratch(size, 1);
  snprintf(extra, size, "%llu %s", snapshot->configuration_index, configuration);
  return (ww_snapshot){
      .index = (int64_t)snapshot->index,
      .term = (int64_t)snapshot->term,
      .members = *reported_members(&snapshot->configuration),
      .data = text_of(snapshot->bufs[0]),
      .extra = extra,
  };
}

struct raft_snapshot *library_snapshot(const ww_snapshot *snapshot) {
  struct raft_snapshot *result = allocate(1, sizeof *result);
  char *rest = nullptr;
  result->index = (raft_index)snapshot->index;
  result->term = (raft_term)snapshot->term;
  result->configuration_index = strtoull(snapshot->extra, &rest, 10);
  result->configuration = decode_configuration(ww_unbase64(rest + 1).data);
  result->bufs = allocate(1, sizeof *result->bufs);
  result->bufs[0] = (struct raft_buffer){copy_text(snapshot->data), strlen(snapshot->data)};
  result->n_bufs = 1;
  return result;
}
