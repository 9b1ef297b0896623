// Membership changes. libraft adds a server as a spare, and gives it its role in a second change.
#include "node.h"

enum { NO_ROLE = -1 };

typedef struct member_change {
  struct raft_change request;
  raft_node *node;
  // Whitewater's name for it.
  const char *name;
  raft_id id;
  int role;
  bool is_open;
} member_change;

// After an error, the library may have kept the request, and end it once more.
static void set_open(member_change *change, bool is_open) {
  change->node->open_requests += is_open - change->is_open;
  change->is_open = is_open;
}

static bool contains(const int64_t *ids, size_t count, raft_id id) {
  for (size_t i = 0; i < count; i++) {
    if (library_id(ids[i]) == id) return true;
  }
  return false;
}

static int wanted_role(const ww_members *members, raft_id id) {
  if (contains(members->voters, members->voters_count, id)) return RAFT_VOTER;
  return contains(members->learners, members->learners_count, id) ? RAFT_STANDBY : NO_ROLE;
}

static int current_role(const raft_node *node, raft_id id) {
  const struct raft_configuration *configuration = &node->raft.configuration;
  for (unsigned i = 0; i < configuration->n; i++) {
    if (configuration->servers[i].id == id) return configuration->servers[i].role;
  }
  return NO_ROLE;
}

static void fail(member_change *change, int error) {
  set_open(change, false);
  ww_failed failed = {WW_FAILED_CALL_CHANGE, change->name, raft_strerror(error)};
  if (change->name) ww_report(&(ww_output){.failed = &failed, .failed_count = 1});
}

// After any other error, the change may still be committed.
static void on_changed(struct raft_change *request, int error) {
  set_open(request->data, false);
  if (error == RAFT_NOCONNECTION) fail(request->data, error);
}

static void assign_role(void *context) {
  member_change *change = context;
  int error =
      raft_assign(&change->node->raft, &change->request, change->id, change->role, on_changed);
  if (error) fail(change, error);
  after_library(change->node);
}

static void on_added(struct raft_change *request, int error) {
  if (error) {
    fail(request->data, error);
  } else {
    ww_after(0, assign_role, request->data);
  }
}

// Counts the servers whose role must change, and puts one of them into `change`.
static unsigned find_differences(const ww_members *members, member_change *change) {
  const struct raft_configuration *configuration = &change->node->raft.configuration;
  unsigned count = 0;
  for (unsigned i = 0; i < configuration->n; i++) {
    const struct raft_server *server = &configuration->servers[i];
    if (server->role == RAFT_SPARE || wanted_role(members, server->id) != NO_ROLE) continue;
    change->id = server->id;
    count++;
  }
  for (size_t i = 0; i < members->voters_count + members->learners_count; i++) {
    bool is_voter = i < members->voters_count;
    raft_id id =
        library_id(is_voter ? members->voters[i] : members->learners[i - members->voters_count]);
    if (current_role(change->node, id) == wanted_role(members, id)) continue;
    change->id = id;
    count++;
  }
  change->role = wanted_role(members, change->id);
  return count;
}

void change_members(raft_node *node, const ww_call *call) {
  member_change *change = allocate(1, sizeof *change);
  *change = (member_change){.request.data = change, .node = node, .name = copy_text(call->request)};
  if (find_differences(call->members, change) != 1) {
    ww_refuse("a call of libraft changes exactly one server");
    return;
  }
  struct raft *raft = &node->raft;
  int error = 0;
  set_open(change, true);
  if (change->role == NO_ROLE) {
    error = raft_remove(raft, &change->request, change->id, on_changed);
  } else if (current_role(node, change->id) == NO_ROLE) {
    error = raft_add(raft, &change->request, change->id, address_of(change->id), on_added);
  } else {
    error = raft_assign(raft, &change->request, change->id, change->role, on_changed);
  }
  if (!error) return;
  set_open(change, false);
  ww_refuse(raft_strerror(error));
}
