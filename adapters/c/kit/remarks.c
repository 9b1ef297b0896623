// What a node prints, and its own values. Both are reported at once, even while a write is pending.
//
// All printed text reaches standard error. In a traced run, it passes through a file on its way
// there, and also goes into the node's `log`. Whitewater names that file, and reads what a crash
// leaves in it.
#include "kit.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Of what a node prints in one call, the end is kept.
enum { PRINTED_BYTES_MAX = 1 << 16 };

static bool has_looked_for_file;
// The file that captures printed text, or -1 if none is available.
static int file = -1;
static int standard_error = -1;
static bool is_diverted;
// The log lines and the changed values of the current call, or NULL.
static json_t *remarks;

static void add_line(const char *line) {
  ww_output output = {.log = &line, .log_count = 1};
  ww_merge(&remarks, ww_encode(&ww_output_type, &output));
}

static void add_lines(char *text, size_t size) {
  if (size > PRINTED_BYTES_MAX) {
    add_line("(the start of a long output is left out)");
    text += size - PRINTED_BYTES_MAX;
    size = PRINTED_BYTES_MAX;
  }
  for (size_t i = 0; i < size; i++) {
    if (text[i] == '\0') text[i] = ' ';
  }
  char *rest = nullptr;
  for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(nullptr, "\n", &rest)) {
    add_line(line);
  }
}

// An error here loses some text, which must not fail the node.
static void collect(void) {
  fflush(stdout);
  off_t end = is_diverted ? lseek(file, 0, SEEK_END) : 0;
  if (end <= 0) return;
  char *text = (char *)ww_scratch((size_t)end + 1, 1);
  ssize_t size = pread(file, text, (size_t)end, 0);
  if (size <= 0 || write(standard_error, text, (size_t)size) < 0 || ftruncate(file, 0) < 0) return;
  add_lines(text, (size_t)size);
}

void ww_listen(bool is_verbose) {
  if (is_verbose == is_diverted) return;
  if (!has_looked_for_file) {
    has_looked_for_file = true;
    const char *path = getenv("WHITEWATER_PRINTED");
    if (path) file = open(path, O_RDWR | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0600);
    standard_error = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
  }
  if (file < 0) return;
  collect();
  dup2(is_verbose ? file : standard_error, STDOUT_FILENO);
  dup2(is_verbose ? file : standard_error, STDERR_FILENO);
  is_diverted = is_verbose;
}

// AddressSanitizer calls it before its report, which is not for the log. The library's text stays
// in the file until the call ends, because this must not allocate.
WW_C_NAME void __asan_on_error(void) {
  if (is_diverted) dup2(standard_error, STDERR_FILENO);
}

void ww_own(const char *name, const char *format, ...) {
  ww_node *node = ww_current();
  va_list arguments;
  va_start(arguments, format);
  ww_own_value own = {name, ww_format(format, arguments)};
  va_end(arguments);
  const char *before = json_string_value(json_object_get(node->own, name));
  if (before && strcmp(before, own.value) == 0) return;
  json_object_set_new_nocheck(node->own, name, json_string_nocheck(own.value));
  ww_output output = {.own = &own, .own_count = 1};
  ww_merge(&remarks, ww_encode(&ww_output_type, &output));
}

json_t *ww_with_remarks(json_t *answer) {
  if (is_diverted) collect();
  if (remarks) ww_merge(&answer, remarks);
  remarks = nullptr;
  return answer;
}
