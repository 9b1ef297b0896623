// A library that does one thing on request, usually a wrong one.
#ifndef LIBRARY_H
#define LIBRARY_H

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

void library_do(const char *deed);
// Each reads one of the C++ library's sources of nondeterminism.
int64_t library_steady_clock(void);
int64_t library_system_clock(void);
unsigned library_random_device(void);

#ifdef __cplusplus
}
#endif

#endif
