// Reads each line of the samples into the kit's types. Fails unless they write it again.
#include "codec.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const ww_type *type_named(const char *name) {
  if (strcmp(name, "call") == 0) return &ww_call_type;
  if (strcmp(name, "hello") == 0) return &ww_about_type;
  return strcmp(name, "output") == 0 ? &ww_output_type : nullptr;
}

int main(int count, char **arguments) {
  FILE *file = fopen(arguments[1], "r");
  if (!file) return EXIT_FAILURE;
  int same = 0;
  json_t *sample = nullptr;
  while ((sample = json_loadf(file, JSON_DISABLE_EOF_CHECK, nullptr))) {
    const ww_type *type = type_named(json_string_value(json_object_get(sample, "type")));
    const json_t *value = json_object_get(sample, "value");
    if (!type) continue;
    const json_t *again = ww_encode(type, ww_decode(type, value));
    if (!json_equal(value, again)) {
      printf("%s\nbecame\n%s\n", json_dumps(value, 0), json_dumps(again, 0));
      fclose(file);
      return EXIT_FAILURE;
    }
    same++;
  }
  fclose(file);
  printf("%d samples\n", same);
  return EXIT_SUCCESS;
}
