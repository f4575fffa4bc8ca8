/*
 * Installed modules -- Debian and LuaRocks libraries that `modules` allows.
 * They run with the original globals, which scripts cannot see.
 */
#ifndef HOST_SCRIPT_VM_INSTALLED_H
#define HOST_SCRIPT_VM_INSTALLED_H

#include "script/vm/state.h"

/** If `modules` is set, prepares the original globals for installed modules.
 * `hidden` and `globals` are the stack indexes of the original globals and the
 * sandbox's globals. May raise an error. */
void installed_open(lua_State *L, int hidden, int globals);

/** Whether `modules` lists the name or one of its parents. */
bool installed_allows(const struct script_state *state, const char *name);

/** Pushes the module, loaded by Lua's own require. Raises on failure. */
void installed_push(lua_State *L, const char *name);

/** Pushes and returns advice on how to allow the module. */
const char *installed_hint(lua_State *L, const char *name);

/** Whether the module has a file on the search paths. May raise. */
bool installed_exists(lua_State *L, const char *name);

#endif
