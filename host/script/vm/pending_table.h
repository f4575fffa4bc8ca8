/*
 * Pending table -- a table that gets its last members on demand, and looks
 * plain to scripts. The `__fill` function of its metatable adds those members
 * and removes the metatable.
 *
 * Each function that could tell the difference completes the table first. C
 * code must do so before it traverses a script's table.
 */
#ifndef HOST_SCRIPT_VM_PENDING_TABLE_H
#define HOST_SCRIPT_VM_PENDING_TABLE_H

#include <lua.h>
#include <stdbool.h>

/** Creates the metatable, and replaces the globals `getmetatable`,
 * `setmetatable` and `table.clear`. Call it after guarded_replace_iterators. */
void pending_table_install(lua_State *L);

/** Pushes the metatable, or nil if it was not installed. */
void pending_table_push_metatable(lua_State *L);

/** Returns false, and does nothing, for any other value. May raise. */
bool pending_table_complete(lua_State *L, int index);

#endif
