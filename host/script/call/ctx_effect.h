/*
 * Ctx effect -- ctx:emit, ctx:dispatch and ctx:state, for listeners and sagas.
 * They raise an error in other handlers.
 */
#ifndef HOST_SCRIPT_CALL_CTX_EFFECT_H
#define HOST_SCRIPT_CALL_CTX_EFFECT_H

#include "script/call/handler_code.h"

int ctx_effect_emit(lua_State *L);
int ctx_effect_cancel_jobs(lua_State *L);
int ctx_effect_state(lua_State *L);
int ctx_effect_dispatch(lua_State *L);

/**
 * Pushes a table with the correlation_id and causation_id for the running
 * call's effects. Call from protected code.
 */
void ctx_effect_push_metadata(struct handler_code *code, lua_State *L,
                              const char *method);

/**
 * Pushes ctx.delivery_id, which is unique to a listener, message, key and part,
 * and equal for all attempts. It is nil in handlers without effects. Call from
 * protected code.
 */
void ctx_effect_push_delivery_id(struct handler_code *code, lua_State *L);

#endif
