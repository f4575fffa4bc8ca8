/*
 * Native hash -- UUIDs, SHA-256, HMAC and base64 for scripts. Each result
 * depends only on the arguments, so projections may use these functions.
 */
#ifndef HOST_SCRIPT_VALUE_NATIVE_HASH_H
#define HOST_SCRIPT_VALUE_NATIVE_HASH_H

#include <lua.h>

/** Adds the functions to the table on top of the stack. */
void native_hash_open(lua_State *L);

#endif
