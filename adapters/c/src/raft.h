// A small Raft with elections and replication. It follows Figure 2 of the Raft paper
// (https://raft.github.io/raft.pdf), and numbers such as (5.2) are sections of that paper.
//
// It stands in for your library, and knows nothing of Whitewater.
#ifndef RAFT_H
#define RAFT_H

#include <stddef.h>
#include <stdint.h>

enum { RAFT_NOBODY = -1 };

typedef enum raft_role { RAFT_FOLLOWER, RAFT_CANDIDATE, RAFT_LEADER } raft_role;

// A new leader's no-op has no command.
typedef struct raft_entry {
  int64_t index;
  int64_t term;
  char *command;
} raft_entry;

typedef struct raft_entries {
  raft_entry *items;
  int64_t count;
} raft_entries;

// What a server keeps across a crash.
typedef struct raft_state {
  int64_t term;
  int64_t vote;
  raft_entries log;
} raft_state;

typedef enum raft_rpc {
  RAFT_VOTE_REQUEST,
  RAFT_VOTE_RESPONSE,
  RAFT_APPEND_REQUEST,
  RAFT_APPEND_RESPONSE,
} raft_rpc;

typedef struct raft_packet {
  raft_rpc rpc;
  int64_t from;
  int64_t to;
  int64_t term;
  // The end of a candidate's log, the entry before those of a request, or the index that a response
  // accepts or rejects.
  int64_t index;
  int64_t log_term;
  raft_entries entries;
  int64_t commit_index;
  bool success;
} raft_packet;

// The disk, the network and the state machine of a server.
typedef struct raft_io {
  // Returns once the state is durable. The new entries are the end of its log.
  void (*save)(const raft_state *state, raft_entries news);
  void (*send)(const raft_packet *packet);
  void (*apply)(const raft_entry *entry);
} raft_io;

typedef struct raft_config {
  int64_t id;
  const int64_t *members;
  size_t members_count;
  int64_t heartbeat_ticks;
  int64_t election_ticks_min;
  int64_t election_ticks_max;
  raft_io io;
} raft_config;

typedef struct raft_member {
  int64_t id;
  bool has_voted;
  int64_t next_index;
  int64_t match_index;
} raft_member;

typedef struct raft_server {
  raft_config config;
  raft_member *members;
  raft_state state;
  raft_role role;
  int64_t leader;
  int64_t commit_index;
  int64_t election_timeout;
  // Ticks since the election timer was restarted or, on a leader, since the last heartbeat.
  int64_t elapsed;
} raft_server;

// The server takes over the log of `state`.
raft_server *raft_new(const raft_config *config, raft_state state);
void raft_free(raft_server *server);
void raft_tick(raft_server *server);
// Handles a packet, which may be delayed, duplicated or reordered.
void raft_receive(raft_server *server, const raft_packet *packet);
// Returns false unless the server is the leader.
bool raft_propose(raft_server *server, const char *command);

// Adds an entry with a copy of the command.
void raft_add_entry(raft_entries *entries, int64_t index, int64_t term, const char *command);
void raft_free_entries(raft_entries *entries);

// The formats of the network and the disk, in wire.c. The caller frees the texts and the entries.
char *raft_encode_packet(const raft_packet *packet);
raft_packet raft_decode_packet(const void *data, size_t size);
char *raft_encode_state(const raft_state *state);
// NULL is an empty disk.
raft_state raft_decode_state(const char *text);

#endif
