// An adapter whose commands are scripts: each word makes one call of the kit. A node says what
// happens to it in `log`.
#include "library.h"
#include "whitewater.h"

#include <cstdlib>
#include <cstring>
#include <string>

static const int64_t MILLISECOND = 1000000;

struct toy {
  int64_t term;
  int64_t last_timer;
  int64_t operation;
};

static void say(const char *text) {
  ww_log("%s at %lld", text, (long long)(ww_nanoseconds() / MILLISECOND - 1000000));
}

static void spin(void *context) {
  ww_after(0, spin, context);
}

static void on_response(void *context, const ww_bytes *response) {
  say(response ? ww_base64(response->data, response->size) : "no response");
}

// Its inline functions lie among those of std::string, of which library.cpp has copies.
struct inline_mistake {
  static void make(const std::string &word) {
    if (word != "none") fail();
  }
  static void fail() {
    abort();
  }
};

static void run_word(toy *node, const char *word) {
  const char *colon = strchr(word, ':');
  int64_t number = colon ? strtol(colon + 1, nullptr, 10) : 0;
  const char *name = colon ? strndupa(word, (size_t)(colon - word)) : word;
  ww_write write = {.has_term = number > 0, .term = number, .state = word};
  ww_message message = {.kind = WW_MESSAGE_OTHER, .to = 1, .body = {"\0\xff", 2}};
  if (strcmp(name, "store") == 0) {
    node->term = number;
    ww_store(&write);
  } else if (strcmp(name, "async") == 0) {
    ww_store_async(&write, [](void *) { say("durable"); }, nullptr);
  } else if (strcmp(name, "access") == 0) {
    say(ww_storage_fails(WW_ACCESS_WRITE) ? "fails" : "works");
  } else if (strcmp(name, "load") == 0) {
    say(ww_storage_fails(WW_ACCESS_LOAD) ? "fails" : "works");
  } else if (strcmp(name, "late") == 0) {
    ww_call_when when = ww_write_fails_late();
    ww_store(&write);
    if (when != 0) ww_raise();
  } else if (strcmp(name, "send") == 0) {
    ww_send(&message);
  } else if (strcmp(name, "request") == 0) {
    ww_request(&message, number * MILLISECOND, on_response, nullptr);
  } else if (strcmp(name, "after") == 0) {
    node->last_timer = ww_after(number * MILLISECOND, [](void *) { say("timer"); }, nullptr);
  } else if (strcmp(name, "cancel") == 0) {
    say(ww_cancel(node->last_timer) ? "cancelled" : "too late");
  } else if (strcmp(name, "spin") == 0) {
    spin(nullptr);
  } else if (strcmp(name, "refuse") == 0) {
    ww_refuse("not now \xff");
  } else if (strcmp(name, "defer") == 0) {
    node->operation = ww_defer();
  } else if (strcmp(name, "return") == 0) {
    ww_return(node->operation, nullptr);
  } else if (strcmp(name, "violate") == 0) {
    ww_violate("in-order", "got %lld", (long long)number);
  } else if (strcmp(name, "draw") == 0) {
    ww_log("%d %u %lld", rand(), library_random_device(), (long long)library_system_clock());
  } else if (strcmp(name, "clock") == 0) {
    ww_log("%lld", (long long)library_steady_clock());
  } else if (strcmp(name, "mistake") == 0) {
    abort();
  } else if (strcmp(name, "inline-mistake") == 0) {
    inline_mistake::make(name);
  } else {
    library_do(name);
  }
}

static void on_call(void *node, const ww_call *call) {
  bool is_operation = call->call == WW_CALL_OPERATE;
  if (call->call != WW_CALL_PROPOSE && !is_operation) {
    say("another call");
    return;
  }
  char *rest = strdupa(is_operation ? call->name : call->data);
  while (rest) {
    run_word((toy *)node, strsep(&rest, " "));
  }
}

static void on_receive(void *node, const ww_packet *packet) {
  ww_log("%s from %lld", ww_base64(packet->body.data, packet->body.size), (long long)packet->from);
  ww_message response = {.kind = WW_MESSAGE_OTHER, .to = packet->from, .body = {"pong", 4}};
  if (packet->request) ww_respond(packet->request, &response);
}

static void *on_start(const ww_call *start) {
  if (start->joins) {
    ww_refuse("it cannot join");
    return nullptr;
  }
  return calloc(1, sizeof(toy));
}

static ww_status status_of(void *node) {
  ww_status status = {WW_ROLE_FOLLOWER, ((const toy *)node)->term, -1, -1, 0, nullptr};
  return status;
}

int main() {
  ww_about about = {.reports = WW_REPORTS_STATUS | WW_REPORTS_WRITES};
  about.can = WW_CAN_START_ERRORS;
  ww_adapter adapter = {.about = about,
                        .start = on_start,
                        .stop = free,
                        .receive = on_receive,
                        .call = on_call,
                        .status = status_of};
  return ww_serve(&adapter);
}
