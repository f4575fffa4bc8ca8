/*
 * Result use -- how a script uses the result of a running call.
 *
 * This serves the warning about a dropped rejection, and ctx:dispatch in
 * scripts that cannot be given pending events (script/call/dispatch_result.h).
 * Their append can still wait if the call site only tests the result.
 */
#ifndef HOST_SCRIPT_CALL_RESULT_USE_H
#define HOST_SCRIPT_CALL_RESULT_USE_H

#include "script/call/handler_code.h"

/** Whether each `NAME:dispatch(...)` on this line only tests or drops its first
 * result. `last_line` ends the calling function. False if in doubt. */
bool result_use_only_tests(struct text source, int line, int last_line);

/** The same for the caller of the running C function. */
bool result_use_caller_only_tests(struct handler_code *code, lua_State *L);

/** Whether the script function at this stack level ignores the result of the
 * call that it is making. */
bool result_use_is_dropped(struct handler_code *code, lua_State *L, int level);

#endif
