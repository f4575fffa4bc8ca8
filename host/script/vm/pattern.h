/*
 * Pattern -- Lua 5.1's find, match, gmatch and gsub with a deadline.
 *
 * With a slow pattern, the original functions stay in C code, where no hook can
 * stop them. These versions check the clock every few thousand steps. They
 * differ in two ways: NUL is an ordinary byte in a pattern, and a '%' at the
 * end of a replacement is an error.
 */
#ifndef HOST_SCRIPT_VM_PATTERN_H
#define HOST_SCRIPT_VM_PATTERN_H

#include <lua.h>

/* Functions of the library `string`. */
int pattern_find(lua_State *L);
int pattern_match(lua_State *L);
int pattern_gmatch(lua_State *L);
int pattern_gsub(lua_State *L);

#endif
