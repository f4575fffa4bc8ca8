/*
 * Lua runtime -- a plain LuaJIT state with the host's modules, for `moontide
 * test`, `lua` and `console`. The whole standard library is
 * available. Application scripts still run in their own sandboxed states.
 */
#ifndef HOST_FRONT_CLI_LUA_RUNTIME_H
#define HOST_FRONT_CLI_LUA_RUNTIME_H

#include "base/status.h"

#include <lua.h>

/** The function to run in the state, in protected mode. */
struct lua_runtime {
    lua_CFunction body; /* gets `arg` as light userdata at index 1 */
    void *arg;
};

/**
 * Creates a state, opens the libraries, adds `moontide`, `moontide.*` and
 * `moontide.core` to package.preload, calls the body, and closes the state.
 * FAILED carries the text of a Lua error.
 */
enum status lua_runtime_run(const struct lua_runtime *runtime,
                            struct diag *diag) MUST_CHECK;

/**
 * Sets the global `arg` from a NULL-terminated list, with `name` as arg[0].
 * Call it from the body.
 */
void lua_runtime_set_arg(lua_State *L, const char *name, char **arguments);

/**
 * Makes `require` search `folder` and then the working folder first, as it does
 * for scripts. Call it from the body.
 */
void lua_runtime_search(lua_State *L, const char *folder);

#endif
