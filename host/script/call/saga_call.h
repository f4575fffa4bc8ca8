/*
 * Saga call -- runs a saga's functions: it provides the `saga` object (id,
 * state, deadline, cancel, complete), and decodes and encodes the state.
 * model/handler.h defines the interface.
 */
#ifndef HOST_SCRIPT_CALL_SAGA_CALL_H
#define HOST_SCRIPT_CALL_SAGA_CALL_H

#include "script/call/handler_run.h"

/** These implement handler_ops.saga_parts and handler_ops.saga. */
enum status saga_call_parts(void *self, const struct handler_call *call,
                            struct arena *arena, struct handler_part **parts,
                            size_t *count, struct failure *failure) MUST_CHECK;
enum status saga_call_run(void *self, const struct handler_call *call,
                          size_t slot, struct handler_saga *saga,
                          struct failure *failure,
                          struct diag *diag) MUST_CHECK;

/** Entry functions (script/call/handler_run.h). */
int saga_call_enter_parts(lua_State *L);
int saga_call_enter(lua_State *L);

/** Creates the metatable of sagas. Call from protected code. */
void saga_call_register(struct handler_code *code, lua_State *L);

#endif
