/*
 * Member watch -- warns when a script reads a member that its arguments or its
 * payload do not declare. It runs only with script_inputs.observes.
 *
 * A watched table keeps its members, and has a hidden metatable until its call
 * ends. It may become part of a state, which can have any member.
 */
#ifndef HOST_SCRIPT_CALL_MEMBER_WATCH_H
#define HOST_SCRIPT_CALL_MEMBER_WATCH_H

#include "script/call/handler_code.h"

/** Call once for each Lua state, from protected code. */
void member_watch_register(struct handler_code *code, lua_State *L);

/** These two functions watch the value on top of the stack, and its records.
 * `command` is an index in the running declaration. Call from protected code.
 */
void member_watch_payload(struct handler_code *code, lua_State *L,
                          struct text type);
void member_watch_arguments(struct handler_code *code, lua_State *L,
                            size_t command);

/** Ends all watches but the first `keep`. Raises no error. */
void member_watch_end(struct handler_code *code, lua_State *L, int keep);

#endif
