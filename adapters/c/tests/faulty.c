// Makes the small Raft's leader do the deed in $DEED when it has taken a command.
#include "../src/raft.h"
#include "library.h"

#include <stdlib.h>

bool __real_raft_propose(raft_server *server, const char *command);

bool __wrap_raft_propose(raft_server *server, const char *command) {
  bool is_taken = __real_raft_propose(server, command);
  if (is_taken) library_do(getenv("DEED"));
  return is_taken;
}
