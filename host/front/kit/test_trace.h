/*
 * Test trace -- adds the steps of a spec to the trace, and formats the trace
 * for a failure. Only `moontide test` has a trace; without one, the functions
 * that take a host do nothing.
 */
#ifndef HOST_FRONT_KIT_TEST_TRACE_H
#define HOST_FRONT_KIT_TEST_TRACE_H

#include "front/kit/trace.h"

struct test_host;

/** Must not be moved after test_trace_open. */
struct test_trace {
    struct trace trace;
    struct trace_book book;
};

void test_trace_open(struct test_trace *trace);
void test_trace_close(struct test_trace *trace);

/** Appends the lines. With `clears`, it forgets them. `out` may be NULL. */
void test_trace_read(struct test_trace *trace, struct buffer *out, bool clears);

/** Adds an event that the spec has stored, and the consumers of its type. */
void test_trace_event(const struct test_host *host, const char *topic,
                      const struct message *message);

/** Adds the clock's new time. */
void test_trace_clock(const struct test_host *host);

/** Call it after each run. */
void test_trace_ran(const struct test_host *host);

#endif
