// Fails while a leader gives the index and term of a failed append to the next command.
#include "../cluster.h"

static struct raft_io_append *failing;

// Stores nothing. The test reports the error later, as the libuv backend does for a full disk.
static int hold_append(struct raft_io *io, struct raft_io_append *request,
                       const struct raft_entry entries[], unsigned count, raft_io_append_cb done) {
  request->cb = done;
  failing = request;
  return 0;
}

int main(void) {
  start(3, 3);
  propose(0, 'a');
  run(200);

  // The followers store x, but the leader's append fails.
  struct raft_io *io = server(0)->io;
  const struct raft_io working = *io;
  io->append = hold_append;
  propose(0, 'x');
  io->append = working.append;
  run(50);
  require(failing != NULL, "append");
  failing->cb(failing, RAFT_NOSPACE);

  propose(0, 'y');
  run(500);
  return compare(0, 1);
}
