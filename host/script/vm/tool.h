/*
 * Tool -- a plain LuaJIT state for the program's own Lua modules, such as those
 * that format its output. It has the whole standard library and no limits, and
 * never runs an application's scripts.
 */
#ifndef HOST_SCRIPT_VM_TOOL_H
#define HOST_SCRIPT_VM_TOOL_H

#include "base/buffer.h"
#include "base/status.h"

#include <lua.h>

/** Calls `body` in a new state, with `arg` as light userdata at index 1.
 * `require` finds the modules of lua/moontide. CONFIG carries a Lua error. */
enum status tool_run(lua_CFunction body, void *arg,
                     struct diag *diag) MUST_CHECK;

/** Pushes the result of requiring a module. May raise. */
void tool_require(lua_State *L, const char *module);

/**
 * Pushes valid JSON as a Lua value. May raise. An object also lists its keys in
 * order, and null is nil. A number is a string unless it is an integer that a
 * double holds. The members whose keys are in the table at the positive index
 * `documents` stay JSON text.
 */
void tool_push_json(lua_State *L, struct text json, int documents,
                    struct buffer *scratch);

#endif
