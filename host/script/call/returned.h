/*
 * Returned -- detects mistakes in a script function's results that would
 * otherwise be ignored: a second value, an unexpected value, or an unknown
 * member. The callers supply the rule for the error message.
 */
#ifndef HOST_SCRIPT_CALL_RETURNED_H
#define HOST_SCRIPT_CALL_RETURNED_H

#include "script/call/handler_run.h"

/** The members of a moontide.event result, without the options of jobs;
 * NULL-terminated. */
extern const char *const returned_event_names[];

/**
 * Keeps only the value at index `first`, or nil. Returns false, and describes
 * the results in `shown`, if a non-nil value followed it.
 */
bool returned_one(lua_State *L, int first, char *shown, size_t size);

/**
 * Fails the job if any value from index `first` on is not nil. The function is
 * at index `function`, and `rule` explains what it should do instead.
 */
int returned_nothing(lua_State *L, struct handler_job *job, int function,
                     int first, const char *rule);

/** Like returned_nothing, but accepts the results of ctx methods, as in `return
 * ctx:update(...)`. It fails the job only for an error result (false, or nil
 * with a reason) or a request (an event, moontide.delete). */
int returned_by_ctx(lua_State *L, struct handler_job *job, int function,
                    int first, const char *rule);

/**
 * Finds the first member of the table at `index` that is not in `names`. Pushes
 * and returns its name with a spelling suggestion. If there is none, returns
 * NULL and pushes nothing.
 */
const char *returned_stranger(lua_State *L, int index,
                              const char *const *names);

/** Whether the value at `index` is a result of moontide.event. */
bool returned_is_event(lua_State *L, int index);

#endif
