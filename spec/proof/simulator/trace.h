/*
 * Trace -- the log and the result of a run. The log goes to standard error, and
 * the result is one JSON object on standard output.
 */
#ifndef SPEC_SIMULATOR_TRACE_H
#define SPEC_SIMULATOR_TRACE_H

#include "base/status.h"
#include "base/text.h"

/** Prefixes each line of standard error with the virtual time and process. */
void trace_open(void);
void trace_log(const char *format, ...) PRINTF_LIKE(1, 2);

/** Adds to the digest, which is equal for two runs that did the same. */
void trace_mix(struct text text);

/** Counts an occurrence for the result. `name` must outlive the run. */
void trace_count(const char *name);
int trace_counted(const char *name);

/** Both print the result and exit. */
_Noreturn void trace_pass(void);
_Noreturn void trace_fail(const char *format, ...) PRINTF_LIKE(1, 2);

#endif
