// Where the library is in its own code. libbacktrace, which comes with GCC, reads the debug
// information. Code without any has the names of its functions, but no lines.
#include "kit.h"

#include <backtrace.h>
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>

// It exists only in a program that has C++.
WW_C_NAME char *__cxa_demangle(const char *name, char *buffer, size_t *size, int *status)
    __attribute__((weak));

// Parts of the paths of the system's code, and the starts of the names of its functions.
static const char *const SYSTEM_PATHS[] = {
    "/libc.so",      "/libm.so",  "/libstdc++",     "/libc++",       "/libgcc_s",
    "/libasan",      "/libubsan", "/libjansson.so", "/include/c++/", "/libsanitizer/",
    "/compiler-rt/", "/bits/",    nullptr};
static const char *const SYSTEM_NAMES[] = {"__asan",  "__sanitizer", "__interceptor",
                                           "__ubsan", "std::",       nullptr};

static struct backtrace_state *state;

typedef struct search {
  ww_frames frames;
  // The file of the program or shared library that holds the current address.
  const char *module;
  bool has_line;
  bool keeps_adapter;
  // Below `ww_guard`, there are only the kit and `main`.
  bool has_ended;
} search;

static void ignore_error(void *context, const char *message, int number) {}

void ww_prepare_stacks(void) {
  state = backtrace_create_state(nullptr, 0, ignore_error, nullptr);
}

static int add_address(void *context, uintptr_t address) {
  ww_trace *trace = (ww_trace *)context;
  trace->addresses[trace->count++] = address;
  return trace->count == WW_ADDRESSES_MAX;
}

void ww_take_trace(ww_trace *trace) {
  trace->count = 0;
  backtrace_simple(state, 0, add_address, ignore_error, trace);
}

// Without parameters, template arguments and the compiler's suffixes: `void a::B<T>::c(int) const`
// is `a::B::c`, and `d.part.0` is `d`.
static const char *plain_name(const char *symbol) {
  char *name = (char *)ww_text("%.*s", (int)strcspn(symbol, "."), symbol);
  bool is_mangled = __cxa_demangle && strncmp(name, "_Z", 2) == 0;
  char *demangled = is_mangled ? __cxa_demangle(name, nullptr, nullptr, nullptr) : nullptr;
  if (!demangled) return name;
  static const char ANONYMOUS[] = "(anonymous namespace)::";
  char *plain = (char *)ww_scratch(strlen(demangled) + 1, 1);
  size_t length = 0;
  int depth = 0;
  for (const char *next = demangled; *next; next++) {
    if (strncmp(next, ANONYMOUS, strlen(ANONYMOUS)) == 0) {
      next += strlen(ANONYMOUS) - 1;
    } else if (*next == '<' || *next == '[') {
      depth++;
    } else if (depth > 0) {
      if (*next == '>' || *next == ']') depth--;
    } else if (*next == '(') {
      break;
    } else if (*next == ' ') {
      // That was the type of the result.
      length = 0;
    } else {
      plain[length++] = *next;
    }
  }
  plain[length] = '\0';
  free(demangled);
  return plain;
}

static bool is_system_path(const char *path) {
  for (size_t i = 0; SYSTEM_PATHS[i]; i++) {
    if (strstr(path, SYSTEM_PATHS[i])) return true;
  }
  return false;
}

static bool is_system_name(const char *function) {
  for (size_t i = 0; SYSTEM_NAMES[i]; i++) {
    if (strncmp(function, SYSTEM_NAMES[i], strlen(SYSTEM_NAMES[i])) == 0) return true;
  }
  return false;
}

static bool is_of_kit(const char *file) {
  return strstr(file, ww_text("%.*s", (int)(sizeof __FILE__ - sizeof "stacks.c"), __FILE__)) !=
         nullptr;
}

static void add_frame(search *found, const char *symbol, const char *file, int line) {
  ww_frames *frames = &found->frames;
  ww_frame frame = {plain_name(symbol), file, line};
  if (strcmp(frame.function, "ww_guard") == 0) found->has_ended = true;
  if (found->has_ended || frames->library_count == WW_FRAMES_MAX) return;
  if (is_of_kit(file) || is_system_path(file) || is_system_name(frame.function)) return;
  bool is_of_adapter =
      !found->keeps_adapter && line > 0 && strstr(file, ww_adapter_path) != nullptr;
  ww_frame *kept = is_of_adapter ? (ww_frame *)ww_scratch(1, sizeof frame)
                                 : &frames->library[frames->library_count++];
  *kept = frame;
  if (!frames->innermost) frames->innermost = kept;
}

// Called for each function at an address, the inlined ones first.
static int on_line(void *context, uintptr_t address, const char *file, int line,
                   const char *symbol) {
  search *found = (search *)context;
  if (!file || !symbol) return 0;
  found->has_line = true;
  add_frame(found, symbol, ww_text("%s", file), line);
  return 0;
}

static void on_symbol(void *context, uintptr_t address, const char *symbol, uintptr_t start,
                      uintptr_t size) {
  search *found = (search *)context;
  add_frame(found, symbol ? symbol : "<unknown>", found->module, 0);
}

ww_frames ww_frames_in(const ww_trace *trace, bool keeps_adapter) {
  search found = {};
  found.keeps_adapter = keeps_adapter;
  found.frames.library = (ww_frame *)ww_scratch(WW_FRAMES_MAX, sizeof(ww_frame));
  for (size_t i = 0; i < trace->count && !found.has_ended; i++) {
    uintptr_t address = trace->addresses[i];
    Dl_info module;
    // NOLINTNEXTLINE(performance-no-int-to-ptr): libbacktrace has addresses only as numbers.
    if (!dladdr((void *)address, &module) || is_system_path(module.dli_fname)) continue;
    found.module = module.dli_fname;
    found.has_line = false;
    backtrace_pcinfo(state, address, on_line, ignore_error, &found);
    if (!found.has_line) backtrace_syminfo(state, address, on_symbol, ignore_error, &found);
  }
  return found.frames;
}
