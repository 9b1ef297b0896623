// The errors that a test injects into a node's storage.
#include "kit.h"

void ww_fail_next(ww_node *node, ww_access access, ww_call_when when) {
  node->fails[access] = when == 0;
  if (access == WW_ACCESS_WRITE) node->write_fails_when = when;
}

static void note_raised(ww_access access) {
  ww_current()->has_failed_access = true;
  ww_raised raised = {(ww_raised_access)access};
  ww_output output = {.raised = &raised, .raised_count = 1};
  if (ww_the_adapter->about.can & WW_CAN_START_ERRORS) ww_report(&output);
}

bool ww_storage_fails(ww_access access) {
  ww_node *node = ww_current();
  if (!node->fails[access]) return false;
  node->fails[access] = false;
  note_raised(access);
  return true;
}

ww_call_when ww_write_fails_late(void) {
  ww_node *node = ww_current();
  ww_call_when when = node->write_fails_when;
  // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): 0 is none.
  node->write_fails_when = (ww_call_when)0;
  return when;
}

void ww_raise(void) {
  note_raised(WW_ACCESS_WRITE);
}
