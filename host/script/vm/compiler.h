/*
 * Compiler -- restricts LuaJIT's compiler so that compiled code gives the
 * interpreter's results. Distributions ship snapshots that lack later fixes.
 */
#ifndef HOST_SCRIPT_VM_COMPILER_H
#define HOST_SCRIPT_VM_COMPILER_H

#include <lua.h>

/** Replaces the global functions that are miscompiled. Call it before anything
 * copies them. May raise. */
void compiler_replace_functions(lua_State *L);

/** Turns unsafe optimizations off. Call it after the last luaopen_jit, which
 * resets them. May raise. */
void compiler_restrict(lua_State *L);

/** Turns the compiler off and discards compiled code, which calls no hooks. */
void compiler_stop(lua_State *L);

/** Opens the whole standard library for a state outside the sandbox, with the
 * compiler off. Plain luaL_openlibs turns it on, unrestricted. May raise. */
void compiler_open_interpreted(lua_State *L);

#endif
