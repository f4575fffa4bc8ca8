/*
 * Old trace -- MOONTIDE_FAILURE_TRACES was not updated with the rows that it
 * described. A trace is valid only if its reason_hash matches the current
 * reason of its row.
 */
#ifndef HOST_STORE_MIGRATION_OLD_TRACE_H
#define HOST_STORE_MIGRATION_OLD_TRACE_H

#include <stdint.h>

/** The reason_hash of a reason, which covers "class: file:line" or only the
 * class. */
int64_t old_trace_hash(const char *reason);

#endif
