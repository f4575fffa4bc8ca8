/*
 * Core declared -- host:declared(), which gives the testing kit the names that
 * the scripts declare. It sends no statement.
 */
#ifndef HOST_FRONT_KIT_CORE_DECLARED_H
#define HOST_FRONT_KIT_CORE_DECLARED_H

#include <lua.h>

/** Adds the method to the table on top of the stack. */
void core_declared_register(lua_State *L);

#endif
