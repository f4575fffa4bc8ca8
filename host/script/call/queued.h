/*
 * Queued -- limits the effects that one handler call queues. They are copied
 * out of the Lua state, so its memory limit does not see them. The count
 * depends only on the call, never on its batch.
 */
#ifndef HOST_SCRIPT_CALL_QUEUED_H
#define HOST_SCRIPT_CALL_QUEUED_H

#include "script/call/handler_code.h"

/** Starts an outermost call. Synchronous listeners share their emitter's limit.
 */
void queued_begin(struct handler_code *code);

/** Counts one effect with that much data. Past the limit, it ends the call with
 * an error that the script cannot catch. */
void queued_add(struct handler_code *code, lua_State *L, size_t bytes);

bool queued_exceeds_limit(const struct handler_code *code);

/** The bytes that a statement's parameter counts for. */
size_t queued_value_size(const struct db_value *value);

#endif
