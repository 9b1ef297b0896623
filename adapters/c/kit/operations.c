// Reports the results of the operations that an adapter declares.
#include "kit.h"

static void add_returned(const char *request, const char *error) {
  ww_returned returned = {request, error};
  ww_output output = {.returned = &returned, .returned_count = 1};
  ww_report(&output);
}

void ww_end_operation(ww_node *node) {
  if (!node->is_deferred) add_returned(node->call->request, node->refusal);
  node->is_deferred = false;
  node->refusal = nullptr;
}

int64_t ww_defer(void) {
  ww_node *node = ww_current();
  if (!node->call || node->call->call != WW_CALL_OPERATE)
    ww_adapter_error("ww_defer needs the call `operate`");
  node->is_deferred = true;
  json_array_append_new(node->deferred, json_string(node->call->request));
  return (int64_t)json_array_size(node->deferred);
}

void ww_return(int64_t operation, const char *error) {
  const json_t *request = json_array_get(ww_current()->deferred, (size_t)(operation - 1));
  if (!request) ww_adapter_error("ww_return needs an id from ww_defer on the same node");
  add_returned(json_string_value(request), error);
}
