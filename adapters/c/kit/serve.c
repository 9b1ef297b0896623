// Reads calls, and writes answers.
#include "kit.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

const ww_adapter *ww_the_adapter;
const char *ww_adapter_path;

static int calls_descriptor;
static FILE *calls;
static FILE *answers;
static LIST_HEAD(all_nodes, ww_node) nodes;

// Several calls may come at once. Their answers go back together, before the kit waits for more.
static ssize_t read_calls(void *cookie, char *buffer, size_t size) {
  fflush(answers);
  return read(calls_descriptor, buffer, size);
}

// What the library prints goes to standard error, also from its static constructors.
[[gnu::constructor(101)]] static void take_standard_streams(void) {
  cookie_io_functions_t functions = {read_calls};
  calls_descriptor = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3);
  calls = fopencookie(nullptr, "r", functions);
  answers = fdopen(fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3), "w");
  dup2(STDERR_FILENO, STDOUT_FILENO);
  int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
  if (nothing >= 0) dup2(nothing, STDIN_FILENO);
  setvbuf(stdout, nullptr, _IOLBF, 0);
}

static ww_node *node_named(int64_t handle) {
  ww_node *node = LIST_FIRST(&nodes);
  while (node && node->handle != handle) {
    node = LIST_NEXT(node, link);
  }
  if (!node)
    ww_adapter_error("a call names the node %lld, which has not started", (long long)handle);
  return node;
}

static json_t *tick(const json_t *call) {
  const json_t *handles = json_object_get(call, "nodes");
  json_int_t count = json_integer_value(json_object_get(call, "count"));
  json_t *outputs = json_array();
  json_int_t ticks = 0;
  for (; ticks < count && json_array_size(outputs) == 0; ticks++) {
    for (size_t i = 0; i < json_array_size(handles); i++) {
      json_t *handle = json_array_get(handles, i);
      json_t *output = ww_with_remarks(ww_take_tick(node_named(json_integer_value(handle))));
      if (!output) continue;
      json_object_set(output, "node", handle);
      json_array_append_new(outputs, output);
    }
  }
  return json_pack("{s:I,s:o}", "ticks", ticks, "outputs", outputs);
}

static json_t *hello(void) {
  const ww_adapter *adapter = ww_the_adapter;
  if (!adapter->start || !adapter->stop || !adapter->receive || !adapter->call) {
    ww_adapter_error("the ww_adapter needs start, stop, receive and call");
  }
  if (ww_has_report(WW_REPORTS_STATUS) && !adapter->status) {
    ww_adapter_error("about.reports has WW_REPORTS_STATUS, so the ww_adapter needs status");
  }
  ww_about about = adapter->about;
  if (!about.protocol) about.protocol = 5;
  return ww_encode(&ww_about_type, &about);
}

static json_t *answer_to(json_t *json) {
  // A node decodes its call when its turn comes, so this reads only what routes the call.
  json_t *head = json_pack("{s:O*,s:O*}", "call", json_object_get(json, "call"), "node",
                           json_object_get(json, "node"));
  ww_call call = *(const ww_call *)ww_decode(&ww_call_type, head);
  json_decref(head);
  switch (call.call) {
  case WW_CALL_HELLO:
    return hello();
  case WW_CALL_TICK:
    return tick(json);
  case WW_CALL_START: {
    ww_node *node = ww_new_node((const ww_call *)ww_decode(&ww_call_type, json));
    LIST_INSERT_HEAD(&nodes, node, link);
    return ww_with_remarks(ww_take_call(node, json));
  }
  case WW_CALL_STOP: {
    ww_node *node = node_named(call.node);
    LIST_REMOVE(node, link);
    ww_free_node(node);
    return nullptr;
  }
  case WW_CALL_WRITTEN:
    return ww_with_remarks(ww_take_written(node_named(call.node)));
  default:
    return ww_with_remarks(ww_take_call(node_named(call.node), json));
  }
}

static void write_answer(const json_t *answer) {
  char *text = answer ? json_dumps(answer, JSON_COMPACT) : nullptr;
  fputs(text ? text : "{}", answers);
  fputc('\n', answers);
  free(text);
}

int ww_serve_from(const ww_adapter *adapter, const char *adapter_path) {
  ww_the_adapter = adapter;
  ww_adapter_path = adapter_path;
  ww_prepare_stacks();
  ww_catch_failures();
  char *line = nullptr;
  size_t capacity = 0;
  while (getline(&line, &capacity, calls) > 0) {
    json_error_t error;
    json_t *call = json_loads(line, 0, &error);
    if (!call) ww_adapter_error("the kit cannot read a call: %s", error.text);
    json_t *answer = answer_to(call);
    write_answer(answer);
    json_decref(answer);
    json_decref(call);
    ww_free_scratch();
  }
  fflush(answers);
  free(line);
  return EXIT_SUCCESS;
}
