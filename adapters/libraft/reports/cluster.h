// Runs libraft for the tests of the reports, on the library's own in-memory fixture.
#ifndef CLUSTER_H
#define CLUSTER_H

#include <raft.h>
#include <raft/fixture.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct raft_fixture cluster;
// The commands that each server has applied. A command is one letter.
static char applied[RAFT_FIXTURE_MAX_SERVERS][8];

static inline void require(bool condition, const char *step) {
  if (condition) return;
  fprintf(stderr, "the setup has failed: %s\n", step);
  exit(2);
}

static inline struct raft *server(unsigned i) {
  return raft_fixture_get(&cluster, i);
}

static inline void run(unsigned milliseconds) {
  raft_fixture_step_until_elapsed(&cluster, milliseconds);
}

static inline int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
  strncat(fsm->data, command->base, 1);
  *result = NULL;
  return 0;
}

// Server 0 leads, and the servers after the voters are stand-bys.
static inline void start(unsigned servers, unsigned voters) {
  static struct raft_fsm machines[RAFT_FIXTURE_MAX_SERVERS];
  require(raft_fixture_initialize(&cluster) == 0, "initialize");
  for (unsigned i = 0; i < servers; i++) {
    machines[i] = (struct raft_fsm){.version = 1, .data = applied[i], .apply = apply};
    require(raft_fixture_grow(&cluster, &machines[i]) == 0, "grow");
  }
  struct raft_configuration members;
  require(raft_fixture_configuration(&cluster, voters, &members) == 0, "configuration");
  require(raft_fixture_bootstrap(&cluster, &members) == 0, "bootstrap");
  raft_configuration_close(&members);
  require(raft_fixture_start(&cluster) == 0, "start");
  raft_fixture_elect(&cluster, 0);
}

static inline void free_request(struct raft_apply *request, int status, void *result) {
  raft_free(request);
}

// Does nothing unless the server leads.
static inline void propose(unsigned i, char letter) {
  if (raft_state(server(i)) != RAFT_LEADER) return;
  struct raft_apply *request = raft_calloc(1, sizeof *request);
  struct raft_buffer command = {raft_calloc(1, 8), 8};
  *(char *)command.base = letter;
  require(raft_apply(server(i), request, &command, 1, free_request) == 0, "apply");
}

// The exit status of a test: 0 if one server's commands are a prefix of the other's.
static inline int compare(unsigned i, unsigned j) {
  if (strncmp(applied[i], applied[j], strnlen(applied[i], strlen(applied[j]))) == 0) return 0;
  printf("the replicas diverge: server %u has applied %s, and server %u has applied %s\n", i,
         applied[i], j, applied[j]);
  return 1;
}

#endif
