// Messages, and requests that wait for a response.
//
// Whitewater carries an envelope: {"from": id, "body": base64}, with the id of a request in
// "request" or "response".
#include "kit.h"

#include <stdlib.h>

// The id of a request is the node's seed and a count, so that a response from before a restart
// matches nothing. Together they have the 53 bits that a number in JSON can hold.
enum { COUNT_BITS = 22 };

typedef struct ww_open_request {
  LIST_ENTRY(ww_open_request) link;
  int64_t id;
  int64_t timer;
  ww_response_callback *done;
  void *context;
} ww_open_request;

static void post(const ww_message *message, const char *role, int64_t request) {
  ww_node *node = ww_current();
  ww_note_stack(WW_STACK_AT_SEND);
  ww_message opaque = {
      .kind = WW_MESSAGE_OTHER, .to = message->to, .name = message->name, .body = message->body};
  json_t *json =
      ww_encode(&ww_message_type, ww_has_report(WW_REPORTS_MESSAGES) ? message : &opaque);
  json_t *envelope =
      json_pack("{s:I,s:O}", "from", (json_int_t)node->id, "body", json_object_get(json, "body"));
  if (role) json_object_set_new(envelope, role, json_integer(request));
  json_object_set_new(json, "body", envelope);
  ww_merge(&node->output, json_pack("{s:[o]}", "messages", json));
}

void ww_send(const ww_message *message) {
  post(message, nullptr, 0);
}

void ww_respond(int64_t request, const ww_message *message) {
  if (request == 0) ww_adapter_error("ww_respond answers only a packet from ww_request");
  post(message, "response", request);
}

static void finish(ww_open_request *request, const ww_bytes *response) {
  ww_open_request ended = *request;
  LIST_REMOVE(request, link);
  free(request);
  ww_cancel(ended.timer);
  ended.done(ended.context, response);
}

static void time_out(void *request) {
  finish((ww_open_request *)request, nullptr);
}

void ww_request(const ww_message *message, int64_t timeout_nanoseconds, ww_response_callback *done,
                void *context) {
  ww_node *node = ww_current();
  ww_open_request *request = (ww_open_request *)ww_allocate(sizeof *request);
  request->id = (node->seed << COUNT_BITS) + ++node->requests_count;
  request->done = done;
  request->context = context;
  if (timeout_nanoseconds > 0) request->timer = ww_after(timeout_nanoseconds, time_out, request);
  LIST_INSERT_HEAD(&node->requests, request, link);
  post(message, "request", request->id);
}

static int64_t number_in(const json_t *envelope, const char *name) {
  return json_integer_value(json_object_get(envelope, name));
}

ww_bytes ww_body_in(const json_t *envelope) {
  return ww_unbase64(json_string_value(json_object_get(envelope, "body")));
}

// Does nothing if the request has ended.
static void finish_open(ww_node *node, int64_t id, const ww_bytes *response) {
  ww_open_request *request = LIST_FIRST(&node->requests);
  while (request && request->id != id) {
    request = LIST_NEXT(request, link);
  }
  if (request) finish(request, response);
}

void ww_deliver(ww_node *node, const json_t *envelope) {
  ww_packet packet = {number_in(envelope, "from"), ww_body_in(envelope),
                      number_in(envelope, "request")};
  int64_t answered = number_in(envelope, "response");
  if (answered != 0) {
    finish_open(node, answered, &packet.body);
    return;
  }
  if (packet.request != 0) {
    // As over TCP, a running node serves a request only once.
    const char *key = ww_text("%lld.%lld", (long long)packet.from, (long long)packet.request);
    if (json_object_get(node->served, key)) return;
    json_object_set_new(node->served, key, json_true());
  }
  ww_the_adapter->receive(node->library, &packet);
}

bool ww_lose_request(ww_node *node, const json_t *envelope) {
  int64_t request = number_in(envelope, "request");
  finish_open(node, request, nullptr);
  return request != 0 || number_in(envelope, "response") != 0;
}

void ww_free_requests(ww_node *node) {
  ww_open_request *request = LIST_FIRST(&node->requests);
  while (request) {
    ww_open_request *next = LIST_NEXT(request, link);
    free(request);
    request = next;
  }
}
