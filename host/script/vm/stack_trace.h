/*
 * Stack trace -- lists the frames of scripts when an error is raised. A trace
 * holds only file names, line numbers and function names.
 */
#ifndef HOST_SCRIPT_VM_STACK_TRACE_H
#define HOST_SCRIPT_VM_STACK_TRACE_H

#include "script/vm/state.h"

/** Writes one "file:line in name" per line, innermost first. A last line of
 * "..." replaces frames that do not fit. Allocates nothing. */
void stack_trace_write(lua_State *L, char out[FAILURE_TRACE_SIZE]);

/** Gives the trace of the call that has just failed with `message`. If that
 * call only raised the error of a nested call again, as ctx:try and `require`
 * do, the result is the nested call's trace. */
void stack_trace_take(struct script_state *state, const char *message,
                      char out[FAILURE_TRACE_SIZE]);

#endif
