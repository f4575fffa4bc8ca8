/*
 * Cjson -- lua-cjson for scripts. The library reads tables raw, so its `encode`
 * first gives each event the members that it creates on demand.
 */
#ifndef HOST_SCRIPT_VM_CJSON_H
#define HOST_SCRIPT_VM_CJSON_H

#include <lua.h>
#include <stdbool.h>

bool cjson_is_module(const char *name);

/** Opens the module and pushes it as a locked table. Raises on failure. */
void cjson_push(lua_State *L, const char *name);

#endif
