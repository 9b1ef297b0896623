// Fails while a server that campaigns during a write ignores the configurations in that write.
#include "../cluster.h"

static void promote(unsigned i) {
  static struct raft_change request;
  require(raft_assign(server(0), &request, server(i)->id, RAFT_VOTER, NULL) == 0, "assign");
  run(200);
}

static void cut(unsigned i, unsigned j) {
  raft_fixture_saturate(&cluster, i, j);
  raft_fixture_saturate(&cluster, j, i);
}

int main(void) {
  start(5, 3);
  propose(0, 'a');
  run(200);

  // Two promotions commit while server 2 is still writing them.
  raft_fixture_set_disk_latency(&cluster, 2, 5000);
  promote(3);
  promote(4);

  // Servers 1 and 2 are two of five voters now.
  for (unsigned i = 1; i <= 2; i++) {
    cut(i, 0);
    cut(i, 3);
    cut(i, 4);
  }
  raft_fixture_set_randomized_election_timeout(&cluster, 1, 1900);
  raft_fixture_set_randomized_election_timeout(&cluster, 2, 1000);
  propose(0, 'x');
  run(10000);
  require(strcmp(applied[0], "ax") == 0, "commit");

  raft_fixture_set_disk_latency(&cluster, 2, 10);
  propose(2, 'y');
  run(500);
  return compare(0, 2);
}
