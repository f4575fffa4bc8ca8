/*
 * Request call -- the arguments of saga:request, and ctx:reply.
 */
#ifndef HOST_SCRIPT_CALL_REQUEST_CALL_H
#define HOST_SCRIPT_CALL_REQUEST_CALL_H

#include "script/call/handler_code.h"

/** Stages the request of the arguments 2 to 5 and fills in its deadline, or
 * raises. */
void request_call_stage(struct handler_code *code, lua_State *L,
                        struct handler_deadline *deadline);

/** ctx:reply(type, payload[, options]) */
int request_call_reply(lua_State *L);

#endif
