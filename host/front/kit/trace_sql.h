/*
 * Trace SQL -- the wording of a handler's SQL writes in a trace.
 */
#ifndef HOST_FRONT_KIT_TRACE_SQL_H
#define HOST_FRONT_KIT_TRACE_SQL_H

#include "script/call/sql_watch.h"

/** The caller frees the result's `text`. `secrets` may be NULL. */
struct sql_watch trace_sql_watch(char *const *secrets);

#endif
