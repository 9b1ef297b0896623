// Gives each node its own clocks and random numbers in place of the C library's, and stops a
// library that starts a thread or opens a socket.
#include "kit.h"

#include <sys/time.h>
#include <sys/types.h>
#include <time.h>

static const int64_t SECOND = 1000000000;
static const int64_t START_OF_2030 = 1893456000;

// Serves the code that runs outside a node, such as static constructors.
static ww_node nobody;

// SplitMix64.
static uint64_t draw(uint64_t *state) {
  uint64_t mixed = *state += UINT64_C(0x9e3779b97f4a7c15);
  mixed = (mixed ^ (mixed >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
  mixed = (mixed ^ (mixed >> 27)) * UINT64_C(0x94d049bb133111eb);
  return mixed ^ (mixed >> 31);
}

void ww_seed_surroundings(ww_node *node) {
  node->kit_random = (uint64_t)node->seed;
  node->libc_random = draw(&node->kit_random);
  node->time = 1000 * SECOND;
  node->now = node->time;
  // Libraries seed their generators from the time of day, so its seconds and nanoseconds vary.
  uint64_t offset = draw(&node->kit_random) % (uint64_t)(1000000 * SECOND);
  node->epoch = START_OF_2030 * SECOND + (int64_t)offset;
}

static ww_node *owner(void) {
  if (ww_running) return ww_running;
  if (nobody.now == 0) ww_seed_surroundings(&nobody);
  return &nobody;
}

int64_t ww_nanoseconds(void) {
  return owner()->now;
}

uint64_t ww_random(void) {
  return draw(&owner()->kit_random);
}

static int64_t time_of_day(void) {
  return owner()->epoch + owner()->now;
}

static void set_timespec(struct timespec *result, int64_t nanoseconds) {
  result->tv_sec = nanoseconds / SECOND;
  result->tv_nsec = nanoseconds % SECOND;
}

WW_REPLACE(int, clock_gettime, (clockid_t clock, struct timespec *result)) {
  bool is_of_day = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  set_timespec(result, is_of_day ? time_of_day() : ww_nanoseconds());
  return 0;
}

WW_REPLACE(int, timespec_get, (struct timespec * result, int base)) {
  set_timespec(result, time_of_day());
  return base;
}

WW_REPLACE(int, gettimeofday, (struct timeval * result, void *zone)) {
  if (!result) return 0;
  result->tv_sec = time_of_day() / SECOND;
  result->tv_usec = time_of_day() % SECOND / 1000;
  return 0;
}

WW_REPLACE(time_t, time, (time_t *result)) {
  time_t seconds = time_of_day() / SECOND;
  if (result) *result = seconds;
  return seconds;
}

WW_REPLACE(clock_t, clock, (void)) {
  return ww_nanoseconds() / (SECOND / CLOCKS_PER_SEC);
}

// Time passes only in ticks, so a sleep returns at once.

WW_REPLACE(int, nanosleep, (const struct timespec *length, struct timespec *left)) {
  return 0;
}

WW_REPLACE(int, clock_nanosleep,
           (clockid_t clock, int flags, const struct timespec *length, struct timespec *left)) {
  return 0;
}

WW_REPLACE(int, usleep, (unsigned microseconds)) {
  return 0;
}

WW_REPLACE(unsigned, sleep, (unsigned seconds)) {
  return 0;
}

// One generator stands for `rand`, `random` and `drand48`. A library that gives all nodes the same
// seed gets the same numbers on all, as it would in production.

static uint64_t libc_bits(unsigned count) {
  return draw(&owner()->libc_random) >> (64 - count);
}

WW_REPLACE(void, srand, (unsigned seed)) {
  owner()->libc_random = seed;
}

WW_REPLACE(void, srandom, (unsigned seed)) {
  owner()->libc_random = seed;
}

WW_REPLACE(void, srand48, (long seed)) {
  owner()->libc_random = (uint64_t)seed;
}

WW_REPLACE(int, rand, (void)) {
  return (int)libc_bits(31);
}

WW_REPLACE(long, random, (void)) {
  return (long)libc_bits(31);
}

WW_REPLACE(long, lrand48, (void)) {
  return (long)libc_bits(31);
}

WW_REPLACE(long, mrand48, (void)) {
  return (int32_t)libc_bits(32);
}

WW_REPLACE(double, drand48, (void)) {
  return (double)libc_bits(48) / (double)(UINT64_C(1) << 48);
}

static void fill(void *buffer, size_t size) {
  for (size_t i = 0; i < size; i++) {
    ((unsigned char *)buffer)[i] = (unsigned char)ww_random();
  }
}

WW_REPLACE(ssize_t, getrandom, (void *buffer, size_t size, unsigned flags)) {
  fill(buffer, size);
  return (ssize_t)size;
}

WW_REPLACE(int, getentropy, (void *buffer, size_t size)) {
  fill(buffer, size);
  return 0;
}

WW_REPLACE(void, arc4random_buf, (void *buffer, size_t size)) {
  fill(buffer, size);
}

WW_REPLACE(uint32_t, arc4random, (void)) {
  return (uint32_t)ww_random();
}

WW_REPLACE(uint32_t, arc4random_uniform, (uint32_t bound)) {
  return bound == 0 ? 0 : (uint32_t)(ww_random() % bound);
}

// std::random_device of libstdc++, which would ask the processor.
WW_REPLACE(unsigned, _ZNSt13random_device9_M_getvalEv, (void *device)) {
  return (unsigned)ww_random();
}

#define NO_THREADS                                                                                 \
  "the kit does not control threads, so make the library run this work through ww_after instead "  \
  "of starting one"

WW_REPLACE(int, pthread_create, (void *thread, const void *attributes, void *work, void *context)) {
  ww_adapter_error(NO_THREADS);
}

WW_REPLACE(int, thrd_create, (void *thread, void *work, void *context)) {
  ww_adapter_error(NO_THREADS);
}

WW_REPLACE(int, socket, (int domain, int type, int protocol)) {
  ww_adapter_error("the kit does not control sockets, so give the library a transport that calls "
                   "ww_send or ww_request instead of opening one");
}
