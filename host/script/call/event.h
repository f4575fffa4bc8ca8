/*
 * Event -- the message as a handler sees it: a table whose fields are created
 * on first access or by a traversal. A script may keep it after the call, but
 * reading a new field is then an error.
 */
#ifndef HOST_SCRIPT_CALL_EVENT_H
#define HOST_SCRIPT_CALL_EVENT_H

#include "script/call/handler_code.h"

/** Creates the metatable of events. Call from protected code. */
void event_register(struct handler_code *code, lua_State *L);

/** Pushes the event of the running call. Call from protected code. */
void event_push(struct handler_code *code, lua_State *L);

#endif
