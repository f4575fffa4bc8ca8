/*
 * Decision call -- what a decision adds to the calls of an aggregate: its
 * query, and the test of each event against it. Call from protected code.
 */
#ifndef HOST_SCRIPT_CALL_DECISION_CALL_H
#define HOST_SCRIPT_CALL_DECISION_CALL_H

#include "script/call/handler_run.h"

/** Pops the arguments, calls `query` and fills job->decision->query. */
void decision_call_query(lua_State *L, struct handler_job *job);

/** Whether the event on top of the stack matches the call's query. */
bool decision_call_matches(lua_State *L, struct handler_job *job);

/** Decodes the arguments of job->call->query, before `initial` runs. */
void decision_call_keep_args(lua_State *L, struct handler_job *job);

/** Pushes those arguments, for `initial` and `apply`. */
void decision_call_push_args(lua_State *L);

#endif
