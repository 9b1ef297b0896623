#include "library.h"

#include <cassert>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <pthread.h>
#include <random>
#include <stdexcept>
#include <string>
#include <sys/socket.h>

namespace library {

// NOLINTBEGIN: these mistakes are what the tests are about.
const int printed_before_main = std::puts("a static constructor prints");

int recurse(int depth) {
  return depth < 0 ? 0 : recurse(depth + 1) + 1;
}

template <typename Deed> void act(const Deed &deed) {
  int *volatile pointer = nullptr;
  pthread_t thread;
  assert(deed != "assert");
  if (deed == "abort") std::abort();
  if (deed == "exit") std::exit(3);
  if (deed == "segfault") *pointer = 1;
  if (deed == "overflow") recurse(0);
  if (deed == "throw") throw std::runtime_error("no such entry");
  if (deed == "print") std::puts("the library prints");
  if (deed == "socket") socket(AF_UNIX, SOCK_STREAM, 0);
  if (deed == "thread") {
    auto work = [](void *) -> void * { return nullptr; };
    pthread_create(&thread, nullptr, work, nullptr);
  }
  if (deed == "use-after-free") {
    pointer = new int;
    delete pointer;
    *pointer = 1;
  }
}
// NOLINTEND

} // namespace library

void library_do(const char *deed) {
  library::act(std::string(deed));
}

int64_t library_steady_clock(void) {
  return std::chrono::steady_clock::now().time_since_epoch().count();
}

int64_t library_system_clock(void) {
  return std::chrono::system_clock::now().time_since_epoch().count();
}

unsigned library_random_device(void) {
  return std::random_device()();
}
