/*
 * Core operate -- the operator methods of a host in the testing kit. They run
 * the same code as the subcommands, and return their --json output.
 */
#ifndef HOST_FRONT_KIT_CORE_OPERATE_H
#define HOST_FRONT_KIT_CORE_OPERATE_H

#include <lua.h>

/** Adds the methods to the table on the top of the stack. */
void core_operate_register(lua_State *L);

#endif
