/*
 * Library digest -- identifies the installed libraries that an upcast function
 * uses, for the definition of a tag. No fingerprint includes it.
 *
 * A library is a top-level module with its submodules, such as "pl". Its digest
 * covers its Lua and C files, and the libraries that its Lua files require. It
 * does not depend on their location, on Moontide or on LuaJIT.
 */
#ifndef HOST_SCRIPT_DECLARE_LIBRARY_DIGEST_H
#define HOST_SCRIPT_DECLARE_LIBRARY_DIGEST_H

#include "script/vm/state.h"

/**
 * Pushes a Lua function for declare_digest.lua: (value, file) -> a text, or
 * nothing if the value has no library. The value is a library's function or
 * userdata, or a string of the application's code, which stands for the
 * libraries that it requires.
 *
 * A value that the scripts have made with a library cannot be inspected, so its
 * text includes the digest of the application's `file`.
 */
void library_digest_push_describer(lua_State *L);

#endif
