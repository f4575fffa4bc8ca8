/*
 * Request call -- the arguments of saga:request, and ctx:reply.
 */
#ifndef HOST_SCRIPT_CALL_REQUEST_CALL_H
#define HOST_SCRIPT_CALL_REQUEST_CALL_H

#include "script/call/handler_code.h"

/** Stages the request given by the Lua arguments 2 to 5 and fills in its
 * deadline. Raises an error on failure. */
void request_call_stage(struct handler_code *code, lua_State *L,
                        struct handler_deadline *deadline);

/** ctx:reply(type, payload[, options]) */
int request_call_reply(lua_State *L);

#endif
