/*
 * Runs a fuzz target whose properties are written in Lua, with the modules of
 * lua/moontide available to `require`.
 */
#ifndef SPEC_FUZZ_LUA_PROPERTIES_H
#define SPEC_FUZZ_LUA_PROPERTIES_H

#include "script/value/native.h"
#include "script/vm/lua_files.h"

#include <lauxlib.h>
#include <lualib.h>

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require_success(lua_State *L, int result)
{
    if (result != 0) {
        fprintf(stderr, "%s\n", lua_tostring(L, -1));
        abort();
    }
}

/* Leaves the function of `properties` on top of the stack. */
static lua_State *open_state(const char *properties)
{
    lua_State *L = luaL_newstate();

    luaL_openlibs(L);
    require_success(L,
                    luaL_dostring(L, "return package.loaded, package.preload"));
    lua_newtable(L);
    native_open(L, false);
    lua_setfield(L, 1, "moontide.core");
    for (const struct lua_file *f = lua_files; f->module != NULL; f++) {
        require_success(L, luaL_loadbuffer(L, f->data, f->len, f->chunk));
        lua_setfield(L, 2, f->module);
    }
    require_success(L, luaL_dostring(L, properties));
    return L;
}

/* `properties` returns a function that raises an error for a wrong result. */
static int check_properties(const char *properties, const uint8_t *data,
                            size_t size)
{
    static lua_State *L;

    if (L == NULL)
        L = open_state(properties);
    lua_pushvalue(L, -1);
    lua_pushlstring(L, (const char *)data, size);
    require_success(L, lua_pcall(L, 1, 0, 0));
    return 0;
}

#endif
