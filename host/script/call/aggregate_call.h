/*
 * Aggregate call -- calls an aggregate's functions: `apply`, which folds an
 * event into the state, and its commands. Part of script/call/handler_call.c.
 */
#ifndef HOST_SCRIPT_CALL_AGGREGATE_CALL_H
#define HOST_SCRIPT_CALL_AGGREGATE_CALL_H

#include "script/call/handler_run.h"

/** Creates the Lua objects that the calls need. Call from protected code. */
void aggregate_call_register(struct handler_code *code, lua_State *L);

/** Entry functions for `apply` and for commands; see
 * script/call/handler_run.h. */
int aggregate_call_enter_apply(lua_State *L);
int aggregate_call_enter_command(lua_State *L);

/** These implement handler_ops.apply_event and handler_ops.command. */
enum status aggregate_call_apply(void *self, const struct handler_call *call,
                                 size_t slot,
                                 struct failure *failure) MUST_CHECK;
enum status aggregate_call_query(void *self, const struct handler_call *call,
                                 const struct handler_command *command,
                                 struct arena *arena,
                                 struct handler_decision *decision,
                                 struct failure *failure);
enum status aggregate_call_command(void *self, const struct handler_call *call,
                                   size_t slot,
                                   const struct handler_command *command,
                                   struct arena *arena,
                                   struct handler_decision *decision,
                                   struct failure *failure) MUST_CHECK;

/** Pushes a new table with the command's metadata. */
void aggregate_call_push_metadata(lua_State *L,
                                  const struct handler_command *command);

/** Pushes the arguments of job->command. Returns false, and fails the job, if
 * they do not have their declared types. */
bool aggregate_call_push_arguments(lua_State *L, struct handler_job *job);

#endif
