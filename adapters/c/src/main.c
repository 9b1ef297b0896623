// The adapter. It connects the small Raft in raft.c, as a black box. To connect your library, call
// that instead. README.md says how to report more.
#include "raft.h"
#include "whitewater.h"

#include <stdlib.h>
#include <string.h>

// Whitewater as the library's storage, network and state machine.

static void save(const raft_state *state, raft_entries news) {
  char *text = raft_encode_state(state);
  ww_write write = {.state = text};
  ww_store(&write);
  free(text);
}

static void send(const raft_packet *packet) {
  char *text = raft_encode_packet(packet);
  ww_message message = {.to = packet->to, .body = {text, strlen(text)}};
  ww_send(&message);
  free(text);
}

static void apply(const raft_entry *entry) {
  ww_entry applied = {.data = entry->command};
  if (entry->command) ww_apply(&applied);
}

// What the kit calls.

// Creates a node from its persisted state.
static void *on_start(const ww_call *start) {
  raft_config config = {
      .id = start->id,
      .members = start->members->voters,
      .members_count = start->members->voters_count,
      .heartbeat_ticks = start->options->heartbeat_ticks,
      .election_ticks_min = start->options->election_timeout_ticks_min,
      .election_ticks_max = start->options->election_timeout_ticks_max,
      .io = {save, send, apply},
  };
  raft_state state = raft_decode_state(start->state);
  return raft_new(&config, state);
}

static void on_stop(void *node) {
  raft_free((raft_server *)node);
}

static void on_tick(void *node) {
  raft_tick((raft_server *)node);
}

static void on_receive(void *node, const ww_packet *received) {
  raft_packet packet = raft_decode_packet(received->body.data, received->body.size);
  raft_receive((raft_server *)node, &packet);
  raft_free_entries(&packet.entries);
}

static void on_call(void *node, const ww_call *call) {
  if (call->call != WW_CALL_PROPOSE) ww_adapter_error("on_call lacks a call that `can` declares");
  if (!raft_propose((raft_server *)node, call->data)) ww_refuse("only the leader takes commands");
}

int main(void) {
  ww_about about = {
      .protocol = 5,
      .name = "raft.c",
      .version = "1",
      .reports = 0,
      .options = WW_OPTION_ELECTION_TIMEOUT_TICKS_MAX,
  };
  ww_adapter adapter = {
      .about = about,
      .start = on_start,
      .stop = on_stop,
      .tick = on_tick,
      .receive = on_receive,
      .call = on_call,
  };
  return ww_serve(&adapter);
}
