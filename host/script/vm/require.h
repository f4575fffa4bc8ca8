/*
 * Require -- the scripts' `require`. It finds built-in modules, the visible
 * standard libraries, cjson, and files under the scripts or application folder.
 * Each module is loaded once per state.
 */
#ifndef HOST_SCRIPT_VM_REQUIRE_H
#define HOST_SCRIPT_VM_REQUIRE_H

#include "script/vm/state.h"

#include <limits.h>

#define REQUIRE_SOURCE_LIMIT ((size_t)16 << 20) /* bytes per file */

/** require(name) */
int require_module(lua_State *L);

/** Finds the application file that require(name) would load; false if none. */
bool require_find(const struct script_state *state, const char *name,
                  char path[PATH_MAX]);

/** The name of a file in messages: its real path, relative to the
 * application ("handlers/x.lua"). */
void require_chunk_name(const struct script_state *state, const char *path,
                        char *out, size_t size);

/** Like require_module, but refuses the internal modules that hold the
 * declarations of all files. */
int require_from_script(lua_State *L);

/** Whether the name is valid, and belongs to no built-in module. */
bool require_is_external(const char *name);

#endif
