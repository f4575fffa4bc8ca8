/*
 * Source call -- calls the `map` function of a source for one row.
 */
#ifndef HOST_SCRIPT_CALL_SOURCE_CALL_H
#define HOST_SCRIPT_CALL_SOURCE_CALL_H

#include "script/call/handler_code.h"
#include "store/source/source_row.h"

/** Calls `map`, and replaces the row's cells with those that it returns, as
 * text in `arena`. Clears *keep if `map` returns false. INVALID if `map` fails
 * or is no longer declared. */
enum status source_call_map(struct handler_code *code, const char *source,
                            struct source_row *row, struct arena *arena,
                            bool *keep, struct diag *diag) MUST_CHECK;

#endif
