// The network half of `raft_io`. A body is JSON: the type, the numbers of the message, and its
// entries or its snapshot.
#include "node.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

typedef struct field {
  size_t offset;
  size_t size;
} field;

enum { FIELDS_MAX = 8 };

#define FIELD(name) {offsetof(struct raft_message, name), sizeof((struct raft_message *)0)->name}

#if IS_COWSQL
#define NEWER(name) FIELD(name)
enum {
  RAFT_IO_APPEND_ENTRIES = RAFT_APPEND_ENTRIES,
  RAFT_IO_APPEND_ENTRIES_RESULT = RAFT_APPEND_ENTRIES_RESULT,
  RAFT_IO_REQUEST_VOTE = RAFT_REQUEST_VOTE,
  RAFT_IO_REQUEST_VOTE_RESULT = RAFT_REQUEST_VOTE_RESULT,
  RAFT_IO_INSTALL_SNAPSHOT = RAFT_INSTALL_SNAPSHOT,
  RAFT_IO_TIMEOUT_NOW = RAFT_TIMEOUT_NOW,
  raft_tribool_true = true,
};
#else
#define NEWER(name) {0, 0}
#endif

// The numbers of each type of message. Its padding and pointers would differ between processes.
static const field FIELDS[][FIELDS_MAX] = {
    [RAFT_IO_APPEND_ENTRIES] = {FIELD(append_entries.term), FIELD(append_entries.prev_log_index),
                                FIELD(append_entries.prev_log_term),
                                FIELD(append_entries.leader_commit), NEWER(append_entries.version)},
    [RAFT_IO_APPEND_ENTRIES_RESULT] = {FIELD(append_entries_result.term),
                                       FIELD(append_entries_result.rejected),
                                       FIELD(append_entries_result.last_log_index),
                                       NEWER(append_entries_result.version),
                                       NEWER(append_entries_result.features),
                                       NEWER(append_entries_result.capacity)},
    [RAFT_IO_REQUEST_VOTE] = {FIELD(request_vote.term), FIELD(request_vote.candidate_id),
                              FIELD(request_vote.last_log_index), FIELD(request_vote.last_log_term),
                              FIELD(request_vote.disrupt_leader), FIELD(request_vote.pre_vote),
                              NEWER(request_vote.version)},
    [RAFT_IO_REQUEST_VOTE_RESULT] = {FIELD(request_vote_result.term),
                                     FIELD(request_vote_result.vote_granted),
                                     FIELD(request_vote_result.pre_vote),
                                     NEWER(request_vote_result.version),
                                     NEWER(request_vote_result.features),
                                     NEWER(request_vote_result.capacity)},
    [RAFT_IO_INSTALL_SNAPSHOT] = {FIELD(install_snapshot.term), NEWER(install_snapshot.version)},
    [RAFT_IO_TIMEOUT_NOW] = {FIELD(timeout_now.term), FIELD(timeout_now.last_log_index),
                             FIELD(timeout_now.last_log_term), NEWER(timeout_now.version)},
};

static json_t *encode_entries(const struct raft_append_entries *append) {
  json_t *list = json_array();
  for (unsigned i = 0; i < append->n_entries; i++) {
    ww_entry entry = reported_entry(&append->entries[i], 0);
    json_array_append_new(list, json_pack("[Iis]", entry.term, entry.kind, entry.data));
  }
  return list;
}

static void decode_entries(json_t *list, struct raft_append_entries *append) {
  append->n_entries = (unsigned)json_array_size(list);
  ww_entry *entries = ww_scratch(append->n_entries, sizeof *entries);
  for (unsigned i = 0; i < append->n_entries; i++) {
    ww_entry *entry = &entries[i];
    json_unpack(json_array_get(list, i), "[Iis]", &entry->term, &entry->kind, &entry->data);
  }
  append->entries = library_entries(entries, append->n_entries);
}

static json_t *encode_snapshot(struct raft_install_snapshot install) {
  struct raft_snapshot whole = {install.last_index, install.last_term, install.conf,
                                install.conf_index, &install.data,     1};
  ww_snapshot snapshot = reported_snapshot(&whole);
  return json_pack("[IIss]", snapshot.index, snapshot.term, snapshot.data, snapshot.extra);
}

static void decode_snapshot(json_t *json, struct raft_install_snapshot *install) {
  ww_snapshot snapshot = {};
  json_unpack(json, "[IIss]", &snapshot.index, &snapshot.term, &snapshot.data, &snapshot.extra);
  struct raft_snapshot *whole = library_snapshot(&snapshot);
  install->last_index = whole->index;
  install->last_term = whole->term;
  install->conf = whole->configuration;
  install->conf_index = whole->configuration_index;
  install->data = whole->bufs[0];
  raft_free(whole->bufs);
  raft_free(whole);
}

static char *encode(const struct raft_message *message) {
  char numbers[FIELDS_MAX * sizeof(uint64_t)];
  size_t size = 0;
  for (const field *next = FIELDS[message->type]; next->size > 0; next++) {
    memcpy(numbers + size, (const char *)message + next->offset, next->size);
    size += next->size;
  }
  json_t *rest = json_null();
  if (message->type == RAFT_IO_APPEND_ENTRIES) rest = encode_entries(&message->append_entries);
  if (message->type == RAFT_IO_INSTALL_SNAPSHOT) rest = encode_snapshot(message->install_snapshot);
  json_t *json = json_pack("[iso]", message->type, ww_base64(numbers, size), rest);
  char *body = json_dumps(json, JSON_COMPACT);
  json_decref(json);
  return body;
}

static struct raft_message decode(ww_bytes body) {
  json_t *json = json_loadb(body.data, body.size, 0, nullptr);
  struct raft_message message;
  memset(&message, 0, sizeof message);
  message.type = (unsigned short)json_integer_value(json_array_get(json, 0));
  const char *numbers = ww_unbase64(json_string_value(json_array_get(json, 1))).data;
  for (const field *next = FIELDS[message.type]; next->size > 0; next++) {
    memcpy((char *)&message + next->offset, numbers, next->size);
    numbers += next->size;
  }
  json_t *rest = json_array_get(json, 2);
  if (message.type == RAFT_IO_APPEND_ENTRIES) decode_entries(rest, &message.append_entries);
  if (message.type == RAFT_IO_INSTALL_SNAPSHOT) decode_snapshot(rest, &message.install_snapshot);
  json_decref(json);
  return message;
}

static ww_message describe(const struct raft_message *message) {
  const struct raft_append_entries *append = &message->append_entries;
  const struct raft_append_entries_result *result = &message->append_entries_result;
  const struct raft_request_vote *request = &message->request_vote;
  const struct raft_request_vote_result *vote = &message->request_vote_result;
  const struct raft_install_snapshot *install = &message->install_snapshot;
  switch ((int)message->type) {
  case RAFT_IO_APPEND_ENTRIES:
    return (ww_message){.kind = WW_MESSAGE_APPEND_REQUEST,
                        .term = (int64_t)append->term,
                        .index = (int64_t)append->prev_log_index,
                        .log_term = (int64_t)append->prev_log_term,
                        .entries = append->n_entries,
                        .commit = (int64_t)append->leader_commit};
  case RAFT_IO_APPEND_ENTRIES_RESULT:
    return (ww_message){
        .kind = WW_MESSAGE_APPEND_RESPONSE,
        .term = (int64_t)result->term,
        .index = (int64_t)(result->rejected > 0 ? result->rejected : result->last_log_index),
        .refused = result->rejected > 0};
  case RAFT_IO_REQUEST_VOTE:
    return (ww_message){.kind = request->pre_vote ? WW_MESSAGE_PRE_VOTE_REQUEST
                                                  : WW_MESSAGE_VOTE_REQUEST,
                        .term = (int64_t)request->term,
                        .index = (int64_t)request->last_log_index,
                        .log_term = (int64_t)request->last_log_term,
                        .forced = request->disrupt_leader};
  case RAFT_IO_REQUEST_VOTE_RESULT:
    return (ww_message){.kind = vote->pre_vote == raft_tribool_true ? WW_MESSAGE_PRE_VOTE_RESPONSE
                                                                    : WW_MESSAGE_VOTE_RESPONSE,
                        .term = (int64_t)vote->term,
                        .refused = !vote->vote_granted};
  case RAFT_IO_INSTALL_SNAPSHOT:
    return (ww_message){.kind = WW_MESSAGE_SNAPSHOT_REQUEST,
                        .term = (int64_t)install->term,
                        .index = (int64_t)install->last_index,
                        .log_term = (int64_t)install->last_term};
  default:
    return (ww_message){.kind = WW_MESSAGE_TIMEOUT_NOW, .term = (int64_t)message->timeout_now.term};
  }
}

static void on_sent(void *context) {
  struct raft_io_send *request = context;
  request->cb(request, 0);
}

static int on_send(struct raft_io *io, struct raft_io_send *request,
                   const struct raft_message *message, raft_io_send_cb done) {
  ww_message reported = describe(message);
  // The libuv backend reads the address too, so a bad pointer crashes here as it does there.
  reported.to = reported_id(strtoull(message->server_address, nullptr, 10));
  char *body = encode(message);
  reported.body = (ww_bytes){body, strlen(body)};
  ww_send(&reported);
  free(body);
  request->cb = done;
  if (done) ww_after(0, on_sent, request);
  return 0;
}

void deliver(raft_node *node, const ww_packet *packet) {
  struct raft_message message = decode(packet->body);
  message.server_id = library_id(packet->from);
  message.server_address = address_of(message.server_id);
  node->receive(&node->io, &message);
}

void connect_wire(struct raft_io *io) {
  io->send = on_send;
}
