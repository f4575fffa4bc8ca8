/*
 * Core inbox -- lets a spec deliver a message to an inbox without a broker.
 */
#ifndef HOST_FRONT_KIT_CORE_INBOX_H
#define HOST_FRONT_KIT_CORE_INBOX_H

#include <lua.h>

/** Adds the method to the table on top of the stack. */
void core_inbox_register(lua_State *L);

#endif
