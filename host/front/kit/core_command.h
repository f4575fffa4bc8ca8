/*
 * Core command -- aggregate commands in the Lua module moontide.core, run on a
 * host or decided without one.
 */
#ifndef HOST_FRONT_KIT_CORE_COMMAND_H
#define HOST_FRONT_KIT_CORE_COMMAND_H

#include <lua.h>

/** Adds the methods to the host metatable on top of the stack. */
void core_command_register(lua_State *L);

/** core.decide(folder, scripts, { aggregate, id, command, args, metadata,
 * events }) -> JSON, see front/kit/decide.h. */
int core_command_decide(lua_State *L);

#endif
