// The kit for C and C++. An adapter fills a `ww_adapter`, and calls `ww_serve` from `main`.
//
// The other functions act on the node whose callback is running. They copy their arguments. What
// the kit passes to a callback, or returns, is valid until that callback returns.
#ifndef WHITEWATER_H
#define WHITEWATER_H

#include "protocol.h"

#ifdef __cplusplus
#include <exception>
extern "C" {
#endif

// A message as its receiver gets it.
typedef struct ww_packet {
  int64_t from;
  ww_bytes body;
  // For `ww_respond`. It is 0 if the sender has called `ww_send`.
  int64_t request;
} ww_packet;

typedef struct ww_adapter {
  ww_about about;
  // How far a tick advances a node's clock. Default: 100 ms.
  int64_t tick_nanoseconds;
  // Creates a node from its disk. The other callbacks get the result.
  void *(*start)(const ww_call *start);
  // Frees a node that has crashed. What the node stores or sends meanwhile is dropped.
  void (*stop)(void *node);
  // Optional. The clock has advanced, and the timers that were due have run.
  void (*tick)(void *node);
  void (*receive)(void *node, const ww_packet *packet);
  // Gets `propose`, the calls of the features in `about.can`, and `operate` for `about.operations`.
  void (*call)(void *node, const ww_call *call);
  // Needed with WW_REPORTS_STATUS. It follows every other callback. The kit reads `members` after
  // the call has returned, so keep them in the node or in `ww_scratch`.
  ww_status (*status)(void *node);
} ww_adapter;

typedef void ww_callback(void *context);

// A blocking write. It returns at once, but whatever the node does next waits until it is durable.
void ww_store(const ww_write *write);
// An asynchronous write. The node goes on, and `durable` follows later, unless it is NULL. Writes
// of both kinds become durable in the order in which they were made.
void ww_store_async(const ww_write *write, ww_callback *durable, void *context);
// Whether a test wants this access to fail. If so, return an error to the library, and do not
// store. An assert, `abort` or `exit` in the same callback then only shuts the node down.
bool ww_storage_fails(ww_access access);
// With WW_CAN_LATE_WRITE_ERRORS, also ask this before each write. Unless it returns 0, the write is
// to fail after the disk's time: store it for WW_CALL_WHEN_STORED, and else a write that changes
// nothing. Then call `ww_raise`, and give the library an error.
ww_call_when ww_write_fails_late(void);
// The library gets the error of a write now. What `ww_storage_fails` says of `abort` applies.
void ww_raise(void);

// Without WW_REPORTS_MESSAGES, a message needs only `to` and `body`.
void ww_send(const ww_message *message);
// Gets the body of the response, or NULL if the request has timed out or was reported as lost.
typedef void ww_response_callback(void *context, const ww_bytes *response);
// Sends a request, and calls `done` once. With a timeout of 0, it waits for ever.
void ww_request(const ww_message *message, int64_t timeout_nanoseconds, ww_response_callback *done,
                void *context);
// Answers the `request` of a packet, at once or later.
void ww_respond(int64_t request, const ww_message *message);

// Applies a committed entry. Without WW_REPORTS_WRITES, a command needs only `data`.
void ww_apply(const ww_entry *entry);
// Without WW_REPORTS_WRITES: the library has loaded a snapshot that holds these commands.
void ww_restore(const char *const *commands, size_t count);
// The library rejects the current call, which will never take effect. For `operate`, this is the
// operation's error, even if it has had an effect.
void ww_refuse(const char *why);
// The current operation does not end with its call. Returns an id for `ww_return`.
int64_t ww_defer(void);
// Ends such an operation. `error` is NULL if it has succeeded.
void ww_return(int64_t operation, const char *error);
// Reports a violation of a rule of your own, with the stack. The rule has a name such as
// `applies-in-order`. The node goes on.
void ww_violate(const char *rule, const char *format, ...) __attribute__((format(printf, 2, 3)));
// Reports anything else, such as `reads`, `failed` or `stopped`.
void ww_report(const ww_output *output);
// Shows a line beside the events, if the run is traced.
void ww_log(const char *format, ...) __attribute__((format(printf, 1, 2)));
// Sets a value that conditions read as `0.own.NAME`. An empty one is none.
void ww_own(const char *name, const char *format, ...) __attribute__((format(printf, 2, 3)));

// The node's monotonic clock, as `clock_gettime` has it.
int64_t ww_nanoseconds(void);
// A number that follows from the node's seed. It is independent of `rand` and `srand`.
uint64_t ww_random(void);
// Starts a timer, and returns its id, which is never 0. With a delay of 0, `callback` runs as soon
// as the current callback has returned.
int64_t ww_after(int64_t nanoseconds, ww_callback *callback, void *context);
// Returns false if the timer has run, or was cancelled before.
bool ww_cancel(int64_t timer);

// Base64, to keep bytes in a string such as `ww_write.state`. NULL decodes to no bytes.
const char *ww_base64(const void *data, size_t size);
ww_bytes ww_unbase64(const char *text);
// Zeroed memory that the kit frees after the current callback.
void *ww_scratch(size_t count, size_t size);

// Ends the run as a failure of the library, such as a fatal error that it returns.
void ww_panic(const char *format, ...) __attribute__((noreturn, format(printf, 1, 2)));
// Ends the run as a mistake of the adapter. The library is not blamed.
void ww_adapter_error(const char *format, ...) __attribute__((noreturn, format(printf, 1, 2)));

// `ww_serve` for an adapter with several files. Their paths contain `adapter_path`.
int ww_serve_from(const ww_adapter *adapter, const char *adapter_path);

#ifdef __cplusplus
}

// Puts the text of an uncaught exception into the report. The stack is still that of the `throw`.
[[noreturn]] inline void ww_terminate() {
  try {
    if (std::current_exception()) throw;
  } catch (const std::exception &error) {
    ww_panic("uncaught exception: %s", error.what());
  } catch (...) {
    ww_panic("uncaught exception");
  }
  ww_panic("std::terminate was called");
}

#define ww_serve(adapter) (std::set_terminate(ww_terminate), ww_serve_from(adapter, __FILE__))
#else
// Answers calls until the input ends, and returns the exit status. Stacks leave out the file that
// calls it.
#define ww_serve(adapter) ww_serve_from(adapter, __FILE__)
#endif

#endif
