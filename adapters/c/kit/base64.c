// Base64 with padding, as in RFC 4648.
#include "whitewater.h"

#include <string.h>

static const char DIGITS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

const char *ww_base64(const void *data, size_t size) {
  const unsigned char *bytes = (const unsigned char *)data;
  char *text = (char *)ww_scratch(size / 3 * 4 + 5, 1);
  char *next = text;
  for (size_t offset = 0; offset < size; offset += 3) {
    size_t left = size - offset;
    uint32_t group = (uint32_t)bytes[offset] << 16;
    if (left > 1) group |= (uint32_t)bytes[offset + 1] << 8;
    if (left > 2) group |= bytes[offset + 2];
    for (size_t i = 0; i < 4; i++) {
      *next++ = (char)(i <= left ? DIGITS[(group >> (18 - 6 * i)) & 63] : '=');
    }
  }
  return text;
}

ww_bytes ww_unbase64(const char *text) {
  size_t length = text ? strcspn(text, "=") : 0;
  unsigned char *bytes = (unsigned char *)ww_scratch(length / 4 * 3 + 3, 1);
  ww_bytes result = {bytes, 0};
  uint32_t bits = 0;
  unsigned bits_count = 0;
  for (size_t i = 0; i < length; i++) {
    const char *digit = strchr(DIGITS, text[i]);
    if (!digit) ww_adapter_error("ww_unbase64 got a text that is not base64");
    bits = bits << 6 | (uint32_t)(digit - DIGITS);
    bits_count += 6;
    if (bits_count < 8) continue;
    bits_count -= 8;
    bytes[result.size++] = (unsigned char)(bits >> bits_count);
  }
  return result;
}
