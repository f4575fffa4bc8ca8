/*
 * Core database -- the temporary databases of specs, for `moontide.core`.
 */
#ifndef HOST_FRONT_KIT_CORE_DATABASE_H
#define HOST_FRONT_KIT_CORE_DATABASE_H

#include <lua.h>

struct test_database; /* front/kit/test_database.h */

/** Adds the functions to the module's table on top of the stack. */
void core_database_register(lua_State *L);

/** The database at `arg`, or NULL if the argument is nil. The userdata owns it.
 */
struct test_database *core_database_at(lua_State *L, int arg);

#endif
