/*
 * Key value -- the Lua values that can serve as a key.
 */
#ifndef HOST_SCRIPT_VALUE_KEY_VALUE_H
#define HOST_SCRIPT_VALUE_KEY_VALUE_H

#include <lua.h>

/** Converts the value at the positive `index` to a key string in place. Returns
 * NULL, or a description of the invalid value. */
const char *key_value_make(lua_State *L, int index);

#endif
