#include "raft.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

// Entries are resent until they are acknowledged, so a batch has a limit.
enum { BATCH_ENTRIES_MAX = 64 };

void raft_add_entry(raft_entries *entries, int64_t index, int64_t term, const char *command) {
  size_t size = (size_t)(entries->count + 1) * sizeof(raft_entry);
  raft_entry *items = (raft_entry *)realloc(entries->items, size);
  if (!items) abort();
  raft_entry entry = {index, term, command ? strdup(command) : nullptr};
  items[entries->count++] = entry;
  entries->items = items;
}

static void keep_first(raft_entries *entries, int64_t count) {
  while (entries->count > count) {
    free(entries->items[--entries->count].command);
  }
}

void raft_free_entries(raft_entries *entries) {
  keep_first(entries, 0);
  free(entries->items);
}

// Timeouts are random, so that one server usually campaigns before the others (5.2).
static void restart_election_timer(raft_server *server) {
  const raft_config *config = &server->config;
  int64_t choices = config->election_ticks_max - config->election_ticks_min + 1;
  server->election_timeout = config->election_ticks_min + rand() % choices;
  server->elapsed = 0;
}

raft_server *raft_new(const raft_config *config, raft_state state) {
  raft_server *server = (raft_server *)calloc(1, sizeof *server);
  raft_member *members = (raft_member *)calloc(config->members_count, sizeof *members);
  if (!server || !members) abort();
  for (size_t i = 0; i < config->members_count; i++) {
    members[i].id = config->members[i];
  }
  server->config = *config;
  server->members = members;
  server->state = state;
  server->leader = RAFT_NOBODY;
  restart_election_timer(server);
  return server;
}

void raft_free(raft_server *server) {
  raft_free_entries(&server->state.log);
  free(server->members);
  free(server);
}

static raft_member *member_with(const raft_server *server, int64_t id) {
  size_t i = 0;
  while (server->members[i].id != id) {
    i++;
    assert(i < server->config.members_count);
  }
  return &server->members[i];
}

static int64_t term_at(const raft_server *server, int64_t index) {
  return index == 0 ? 0 : server->state.log.items[index - 1].term;
}

static bool holds(const raft_server *server, int64_t index, int64_t term) {
  return index <= server->state.log.count && term_at(server, index) == term;
}

static raft_entries entries_after(const raft_server *server, int64_t index) {
  const raft_entries *log = &server->state.log;
  raft_entries rest = {index < log->count ? log->items + index : nullptr, log->count - index};
  return rest;
}

// Stores the term, the vote, and the entries after `index`.
static void save(const raft_server *server, int64_t index) {
  server->config.io.save(&server->state, entries_after(server, index));
}

static void send(const raft_server *server, int64_t to, raft_packet packet) {
  packet.from = server->config.id;
  packet.to = to;
  packet.term = server->state.term;
  server->config.io.send(&packet);
}

static void commit(raft_server *server, int64_t index) {
  while (server->commit_index < index) {
    server->config.io.apply(&server->state.log.items[server->commit_index]);
    server->commit_index++;
  }
}

static void send_entries(const raft_server *server, const raft_member *peer) {
  int64_t before = peer->next_index - 1;
  raft_packet request = {.rpc = RAFT_APPEND_REQUEST,
                         .index = before,
                         .log_term = term_at(server, before),
                         .entries = entries_after(server, before),
                         .commit_index = server->commit_index};
  if (request.entries.count > BATCH_ENTRIES_MAX) request.entries.count = BATCH_ENTRIES_MAX;
  send(server, peer->id, request);
}

// Sends each follower the entries that it may lack, or an empty heartbeat.
static void replicate(raft_server *server) {
  server->elapsed = 0;
  for (size_t i = 0; i < server->config.members_count; i++) {
    if (server->members[i].id != server->config.id) send_entries(server, &server->members[i]);
  }
}

static bool is_on_majority(const raft_server *server, int64_t index) {
  size_t count = 0;
  for (size_t i = 0; i < server->config.members_count; i++) {
    if (server->members[i].match_index >= index) count++;
  }
  return count > server->config.members_count / 2;
}

// Commits the highest index that a majority stores, if it has this term. An older entry could still
// be replaced (5.4.2, Figure 8).
static void count_entries(raft_server *server, raft_member *member, int64_t index) {
  if (index > member->match_index) member->match_index = index;
  member->next_index = member->match_index + 1;
  int64_t by_majority = server->commit_index;
  while (is_on_majority(server, by_majority + 1)) {
    by_majority++;
  }
  if (holds(server, by_majority, server->state.term)) commit(server, by_majority);
}

static void append(raft_server *server, const char *command) {
  int64_t index = server->state.log.count + 1;
  raft_add_entry(&server->state.log, index, server->state.term, command);
  save(server, index - 1);
  count_entries(server, member_with(server, server->config.id), index);
  replicate(server);
}

bool raft_propose(raft_server *server, const char *command) {
  if (server->role != RAFT_LEADER) return false;
  append(server, command);
  return true;
}

static void enter_term(raft_server *server, int64_t term, int64_t vote, raft_role role) {
  server->state.term = term;
  server->state.vote = vote;
  server->role = role;
  server->leader = RAFT_NOBODY;
  for (size_t i = 0; i < server->config.members_count; i++) {
    server->members[i].has_voted = false;
  }
  save(server, server->state.log.count);
}

static void count_vote(raft_server *server, int64_t voter) {
  member_with(server, voter)->has_voted = true;
  size_t votes = 0;
  for (size_t i = 0; i < server->config.members_count; i++) {
    if (server->members[i].has_voted) votes++;
  }
  if (votes <= server->config.members_count / 2) return;
  server->role = RAFT_LEADER;
  server->leader = server->config.id;
  for (size_t i = 0; i < server->config.members_count; i++) {
    server->members[i].next_index = server->state.log.count + 1;
    server->members[i].match_index = 0;
  }
  // The no-op commits entries of older terms without waiting for a client (8).
  append(server, nullptr);
}

static void campaign(raft_server *server) {
  enter_term(server, server->state.term + 1, server->config.id, RAFT_CANDIDATE);
  restart_election_timer(server);
  int64_t last = server->state.log.count;
  raft_packet request = {
      .rpc = RAFT_VOTE_REQUEST, .index = last, .log_term = term_at(server, last)};
  for (size_t i = 0; i < server->config.members_count; i++) {
    if (server->members[i].id != server->config.id) send(server, server->members[i].id, request);
  }
  count_vote(server, server->config.id);
}

void raft_tick(raft_server *server) {
  server->elapsed++;
  if (server->role == RAFT_LEADER) {
    if (server->elapsed >= server->config.heartbeat_ticks) replicate(server);
  } else if (server->elapsed >= server->election_timeout) {
    campaign(server);
  }
}

// Votes for one candidate in a term, whose log must be at least as up to date (5.4.1).
static void on_vote_request(raft_server *server, const raft_packet *request) {
  raft_state *state = &server->state;
  int64_t last_term = term_at(server, state->log.count);
  bool is_up_to_date = request->log_term > last_term ||
                       (request->log_term == last_term && request->index >= state->log.count);
  bool is_free = state->vote == RAFT_NOBODY || state->vote == request->from;
  raft_packet response = {.rpc = RAFT_VOTE_RESPONSE,
                          .success = request->term == state->term && is_free && is_up_to_date};
  if (response.success) {
    state->vote = request->from;
    server->elapsed = 0;
    save(server, state->log.count);
  }
  send(server, request->from, response);
}

// Only a conflict removes entries, because the log may have grown since these were sent (5.3).
static void take_entries(raft_server *server, raft_entries entries) {
  int64_t known = 0;
  while (known < entries.count &&
         holds(server, entries.items[known].index, entries.items[known].term)) {
    known++;
  }
  if (known == entries.count) return;
  int64_t kept = entries.items[known].index - 1;
  keep_first(&server->state.log, kept);
  for (int64_t i = known; i < entries.count; i++) {
    const raft_entry *entry = &entries.items[i];
    raft_add_entry(&server->state.log, entry->index, entry->term, entry->command);
  }
  save(server, kept);
}

static void on_append_request(raft_server *server, const raft_packet *request) {
  raft_packet response = {.rpc = RAFT_APPEND_RESPONSE, .index = request->index};
  if (request->term == server->state.term) {
    server->role = RAFT_FOLLOWER;
    server->leader = request->from;
    server->elapsed = 0;
    response.success = holds(server, request->index, request->log_term);
  }
  if (response.success) {
    take_entries(server, request->entries);
    response.index += request->entries.count;
    commit(server, request->commit_index < response.index ? request->commit_index : response.index);
  }
  response.commit_index = server->commit_index;
  send(server, request->from, response);
}

static void on_append_response(raft_server *server, const raft_packet *response) {
  raft_member *peer = member_with(server, response->from);
  if (response->success) {
    count_entries(server, peer, response->index);
  } else if (response->commit_index + 1 < peer->next_index) {
    // Every leader has the entries that the follower knows to be committed.
    peer->next_index = response->commit_index + 1;
    send_entries(server, peer);
  }
}

void raft_receive(raft_server *server, const raft_packet *packet) {
  if (packet->term > server->state.term) {
    enter_term(server, packet->term, RAFT_NOBODY, RAFT_FOLLOWER);
  }
  bool is_current = packet->term == server->state.term;
  switch (packet->rpc) {
  case RAFT_VOTE_REQUEST:
    on_vote_request(server, packet);
    break;
  case RAFT_VOTE_RESPONSE:
    if (is_current && packet->success && server->role == RAFT_CANDIDATE) {
      count_vote(server, packet->from);
    }
    break;
  case RAFT_APPEND_REQUEST:
    on_append_request(server, packet);
    break;
  case RAFT_APPEND_RESPONSE:
    if (is_current && server->role == RAFT_LEADER) on_append_response(server, packet);
    break;
  }
}
