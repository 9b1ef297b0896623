// Fails while a follower keeps the entries of a failed append in memory, and never stores them.
#include "../cluster.h"

static struct raft_io_append *failing;

// Stores nothing. The test reports the error later, as the libuv backend does for a full disk.
static int hold_append(struct raft_io *io, struct raft_io_append *request,
                       const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
  request->cb = done;
  failing = request;
  return 0;
}

// Keeps only the server's disk. The fixture closes at once, so no write may be pending.
static void restart(unsigned i) {
  const struct raft old = *server(i);
  raft_close(server(i), NULL);
  applied[i][0] = '\0';
  require(raft_init(server(i), old.io, old.fsm, old.id, cluster.servers[i].address) == 0, "init");
  require(raft_start(server(i)) == 0, "restart");
}

int main(void) {
  start(3, 3);
  propose(0, 'a');
  run(200);

  // The others store x, but the append of server 1 fails.
  struct raft_io *io = server(1)->io;
  const struct raft_io working = *io;
  io->append = hold_append;
  propose(0, 'x');
  run(50);
  io->append = working.append;
  require(failing != NULL, "append");
  failing->cb(failing, RAFT_NOSPACE);
  run(500);

  // Server 1 stores y in the place of x, and loads it from there.
  propose(0, 'y');
  run(500);
  restart(1);
  run(500);
  require(strlen(applied[0]) == 3 && strlen(applied[1]) >= 2, "commit");
  return compare(0, 1);
}
