/*
 * Association call -- saga:associate and saga:dissociate, and the aliases of
 * events that find their saga by an association. Call from protected code.
 */
#ifndef HOST_SCRIPT_CALL_ASSOCIATION_CALL_H
#define HOST_SCRIPT_CALL_ASSOCIATION_CALL_H

#include "script/call/handler_run.h"

/** Returns false if the current part of the message uses the saga's `id`.
 * Otherwise pushes its alias, or nothing if it has no value. An invalid value
 * fails the job. */
bool association_call_push_alias(lua_State *L, struct handler_job *job);
/** Whether the key at `index` has the form of an alias of the job's saga. */
bool association_call_is_alias(lua_State *L, const struct handler_job *job,
                               int index);
/** Fails the job and returns false if the keys from index `first` on include an
 * alias and another key. Both could lead to one saga. */
bool association_call_check_alone(lua_State *L, struct handler_job *job,
                                  int first);

/** Checks the arguments (saga, name, value), and adds the request to the
 * current saga call. Raises a Lua error if they are invalid. Returns 0. */
int association_call_request(struct handler_code *code, lua_State *L,
                             bool releases);

#endif
