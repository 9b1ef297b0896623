// Turns a failed assert, a signal, `exit` and a sanitizer's report into the failure of a node.
//
// A handler only notes the failure and its stack, and jumps out of the library. The node is never
// called again, and Whitewater starts a new process after a panic.
#include "kit.h"

#include <dlfcn.h>
#include <setjmp.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

typedef enum cause {
  // The library ends on purpose, which it may do after a storage error.
  GAVE_UP,
  CRASHED,
  // The adapter has called `ww_panic`, and so knows that the library is to blame.
  PANICKED,
  ADAPTER_ERROR,
} cause;

static struct {
  cause why;
  char message[2000];
  // The place of a failed assert. Its function is NULL after any other failure.
  ww_frame assertion;
  ww_trace trace;
} failure;

static sigjmp_buf way_out;

static const struct {
  int number;
  const char *message;
} SIGNALS[] = {
    {SIGSEGV, "SIGSEGV (segmentation fault)"},
    {SIGBUS, "SIGBUS (bus error)"},
    {SIGFPE, "SIGFPE (arithmetic error)"},
    {SIGILL, "SIGILL (illegal instruction)"},
    {SIGTRAP, "SIGTRAP (trap)"},
    {SIGABRT, "SIGABRT (abort)"},
};

// These exist only in a build with a sanitizer.
WW_C_NAME void __sanitizer_set_death_callback(void (*callback)(void)) __attribute__((weak));
WW_C_NAME int __asan_report_present(void) __attribute__((weak));
WW_C_NAME const char *__asan_get_report_description(void) __attribute__((weak));

// A crashed node leaks by design.
WW_C_NAME const char *__asan_default_options(void) {
  return "detect_leaks=0";
}

// The function of the C library that one in this file has replaced.
[[noreturn]] static void really_exit(const char *function, int status) {
  ((void (*)(int))dlsym(RTLD_NEXT, function))(status);
  __builtin_unreachable();
}

[[noreturn]] static void leave(cause why) {
  if (!ww_running) {
    fprintf(stderr, "Error: %s\n", failure.message);
    really_exit("_exit", EXIT_FAILURE);
  }
  ww_running = nullptr;
  failure.why = why;
  ww_take_trace(&failure.trace);
  siglongjmp(way_out, 1);
}

[[noreturn, gnu::format(printf, 2, 3)]] static void fail(cause why, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(failure.message, sizeof failure.message, format, arguments);
  va_end(arguments);
  leave(why);
}

void ww_panic(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(failure.message, sizeof failure.message, format, arguments);
  va_end(arguments);
  leave(PANICKED);
}

void ww_adapter_error(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(failure.message, sizeof failure.message, format, arguments);
  va_end(arguments);
  leave(ADAPTER_ERROR);
}

WW_REPLACE(void, __assert_fail,
           (const char *condition, const char *file, unsigned line, const char *function)) {
  ww_frame place = {function, file, line};
  failure.assertion = place;
  if (!ww_running) fprintf(stderr, "%s:%u\n", file, line);
  fail(GAVE_UP, "assertion failed: %s", condition);
}

[[noreturn]] static void on_exit_call(const char *function, int status) {
  if (!ww_running) really_exit(function, status);
  fail(GAVE_UP, "%s(%d) was called", function, status);
}

WW_REPLACE(void, exit, (int status)) {
  on_exit_call("exit", status);
}

WW_REPLACE(void, _exit, (int status)) {
  on_exit_call("_exit", status);
}

WW_REPLACE(void, _Exit, (int status)) {
  on_exit_call("_Exit", status);
}

WW_REPLACE(void, quick_exit, (int status)) {
  on_exit_call("quick_exit", status);
}

static void on_signal(int number) {
  size_t i = 0;
  while (SIGNALS[i].number != number) {
    i++;
  }
  if (ww_running) fail(number == SIGABRT ? GAVE_UP : CRASHED, "%s", SIGNALS[i].message);
  fail(CRASHED, "%s outside a node; to find corrupted memory, build with -DWHITEWATER_SANITIZE=ON",
       SIGNALS[i].message);
}

// The sanitizer has written its report to standard error. Its addresses differ between runs, so the
// message has only the kind of error.
static void on_sanitizer_report(void) {
  if (!ww_running) return;
  if (__asan_report_present && __asan_report_present()) {
    fail(CRASHED, "AddressSanitizer: %s", __asan_get_report_description());
  }
  fail(CRASHED, "a sanitizer has reported an error");
}

void ww_catch_failures(void) {
  // A stack overflow leaves no room for its own handler.
  static char handler_stack[1 << 18];
  stack_t stack = {};
  stack.ss_sp = handler_stack;
  stack.ss_size = sizeof handler_stack;
  sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_handler = on_signal;
  // The handler never returns, so it must not block its signal.
  action.sa_flags = SA_ONSTACK | SA_NODEFER;
  for (size_t i = 0; i < sizeof SIGNALS / sizeof *SIGNALS; i++) {
    sigaction(SIGNALS[i].number, &action, nullptr);
  }
  if (__sanitizer_set_death_callback) __sanitizer_set_death_callback(on_sanitizer_report);
}

static const char *with_place(const char *message, const ww_frame *place) {
  if (!place) return message;
  if (place->line == 0) return ww_text("%s in %s", message, place->function);
  const char *slash = strrchr(place->file, '/');
  return ww_text("%s at %s:%lld", message, slash ? slash + 1 : place->file, (long long)place->line);
}

// If the library is on the stack, it is blamed, because it may have passed a bad pointer to a
// callback of the adapter.
static json_t *answer_to_failure(const ww_node *node) {
  ww_frames frames = ww_frames_in(&failure.trace, false);
  const ww_frame *place = failure.assertion.function ? &failure.assertion : frames.innermost;
  if (place == &failure.assertion && frames.innermost == frames.library &&
      frames.library[0].line == 0) {
    // The library has no debug information, but its assert knows the place.
    frames.library[0] = failure.assertion;
  }
  const char *message = with_place(failure.message, place);
  failure.assertion.function = nullptr;
  bool is_only_adapter = frames.innermost && frames.library_count == 0;
  bool is_deliberate = failure.why == GAVE_UP || failure.why == PANICKED;
  ww_stack stack = {WW_STACK_AT_PANIC, frames.library, frames.library_count};
  ww_output output = {};
  if (is_deliberate && node->has_failed_access) {
    output.stopped = message;
  } else if (failure.why == ADAPTER_ERROR || (is_only_adapter && failure.why != PANICKED)) {
    output.adapter_error = message;
  } else {
    output.panic = is_only_adapter ? failure.message : message;
    output.stacks = stack.frames_count > 0 ? &stack : nullptr;
    output.stacks_count = 1;
  }
  return ww_encode(&ww_output_type, &output);
}

json_t *ww_guard(ww_node *node, ww_callback *work, void *context) {
  if (sigsetjmp(way_out, 0) != 0) return answer_to_failure(node);
  ww_running = node;
  work(context);
  ww_running = nullptr;
  return nullptr;
}
