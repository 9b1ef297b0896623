// How the small Raft writes its packets and its state. Both are JSON.
#include "raft.h"

#include <jansson.h>

static json_t *encode_entries(raft_entries entries) {
  json_t *list = json_array();
  for (int64_t i = 0; i < entries.count; i++) {
    const raft_entry *entry = &entries.items[i];
    json_array_append_new(list, json_pack("[IIs?]", entry->index, entry->term, entry->command));
  }
  return list;
}

static int64_t number_at(const json_t *list, size_t offset) {
  return json_integer_value(json_array_get(list, offset));
}

static raft_entries decode_entries(const json_t *list) {
  raft_entries entries = {nullptr, 0};
  for (size_t i = 0; i < json_array_size(list); i++) {
    const json_t *entry = json_array_get(list, i);
    const char *command = json_string_value(json_array_get(entry, 2));
    raft_add_entry(&entries, number_at(entry, 0), number_at(entry, 1), command);
  }
  return entries;
}

static char *text_of(json_t *json) {
  char *text = json_dumps(json, JSON_COMPACT);
  json_decref(json);
  return text;
}

char *raft_encode_packet(const raft_packet *packet) {
  return text_of(json_pack("[iIIIIIoIb]", packet->rpc, packet->from, packet->to, packet->term,
                           packet->index, packet->log_term, encode_entries(packet->entries),
                           packet->commit_index, packet->success));
}

raft_packet raft_decode_packet(const void *data, size_t size) {
  json_t *json = json_loadb((const char *)data, size, 0, nullptr);
  raft_packet packet = {
      .rpc = (raft_rpc)number_at(json, 0),
      .from = number_at(json, 1),
      .to = number_at(json, 2),
      .term = number_at(json, 3),
      .index = number_at(json, 4),
      .log_term = number_at(json, 5),
      .entries = decode_entries(json_array_get(json, 6)),
      .commit_index = number_at(json, 7),
      .success = json_is_true(json_array_get(json, 8)),
  };
  json_decref(json);
  return packet;
}

char *raft_encode_state(const raft_state *state) {
  return text_of(json_pack("[IIo]", state->term, state->vote, encode_entries(state->log)));
}

raft_state raft_decode_state(const char *text) {
  json_t *json = json_loads(text ? text : "[0,-1,[]]", 0, nullptr);
  raft_state state = {number_at(json, 0), number_at(json, 1),
                      decode_entries(json_array_get(json, 2))};
  json_decref(json);
  return state;
}
