/* Crash -- lets a script kill its process, also in a key function, which has no
 * ctx. */
#ifndef SPEC_SIMULATOR_CRASH_H
#define SPEC_SIMULATOR_CRASH_H

#include <lua.h>

/** Makes one number fatal at this site of app/handlers/crashes.lua. */
void crash_at(const char *site);

/** Stands in for app/crash.lua, and returns function(site, number). */
int crash_module(lua_State *L);

#endif
