/*
 * Dispatch result -- the values that ctx:dispatch returns.
 *
 * The event of a buffered command lacks its position, and on another stream its
 * sequence number. It is a pending table (script/vm/pending_table.h), whose
 * completion writes the buffer and looks those numbers up.
 */
#ifndef HOST_SCRIPT_CALL_DISPATCH_RESULT_H
#define HOST_SCRIPT_CALL_DISPATCH_RESULT_H

#include "model/aggregate/aggregate.h"
#include "script/call/handler_code.h"

void dispatch_result_register(struct handler_code *code, lua_State *L);

/** Whether the script may be given pending events. */
bool dispatch_result_may_wait(const struct handler_code *code);

/** Pushes the events, or nil, the reason and any details. Returns the number of
 * values. */
int dispatch_result_push(struct handler_code *code, lua_State *L,
                         const struct aggregate_outcome *outcome);

#endif
