/*
 * Saga step call -- the additions to script/call/saga_call.h for orchestrated
 * sagas: the message that a step sends, its `call`, saga.history and
 * saga.results.
 */
#ifndef HOST_SCRIPT_CALL_SAGA_STEP_CALL_H
#define HOST_SCRIPT_CALL_SAGA_STEP_CALL_H

#include "script/call/handler_run.h"

/**
 * Stores the result of the message function at index `function`, which is above
 * it on the stack. Fails the job if it is not a valid payload. Call from
 * protected code.
 */
void saga_step_call_take_message(lua_State *L, struct handler_job *job,
                                 int function);

/** Pushes a list of the saga's steps so far, or nil. Call from protected
 * code. */
void saga_step_call_push_history(struct handler_code *code, lua_State *L);

/** Pushes the results of the saga's calls by step, or nil. Call from protected
 * code. */
void saga_step_call_push_results(struct handler_code *code, lua_State *L);

/** Pushes the id of the command that the running function compensates, or nil.
 */
void saga_step_call_push_undone_id(struct handler_code *code, lua_State *L);

/** Runs a step's `call` on the job's message, and fills the answer of its
 * scope. Call from protected code. */
void saga_step_call_run(lua_State *L, struct handler_job *job);

/** The index of a step's function in declare_code.messages. */
size_t saga_step_call_function(const struct handler_saga *saga);

/** Takes the results of `when`, which follow the stack index `function`. */
void saga_step_call_take_choice(lua_State *L, struct handler_job *job,
                                int function);

/** Pushes a placeholder for an event, which raises an error when it is read. */
void saga_step_call_push_lost_event(lua_State *L);

#endif
