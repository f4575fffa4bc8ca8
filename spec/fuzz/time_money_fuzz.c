/*
 * The parsers of zone files, dates and decimals, which are written in Lua: they
 * finish on any bytes, and an accepted value survives arithmetic unchanged.
 */
#include "script/value/native.h"
#include "script/vm/lua_files.h"

#include <lauxlib.h>
#include <lualib.h>

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const char properties[] =
    "local date, decimal = require 'moontide.date', require "
    "'moontide.decimal'\n"
    "local zone = require 'moontide.date_zone'\n"
    "local empty = 'TZif' .. ('\\0'):rep(40)\n"
    "local one_type = empty:sub(1, 39) .. '\\1' .. ('\\0'):rep(10)\n"
    "return function(bytes)\n"
    "  for _, file in ipairs { bytes, empty .. empty:sub(1, 35) .. bytes,\n"
    "      empty .. one_type .. '\\n' .. bytes .. '\\n' } do\n"
    "    local good, offset = pcall(zone.parse, file)\n"
    "    assert(not good or type(offset(1e9)) == 'number')\n"
    "  end\n"
    "  local good, sum = pcall(decimal.add, bytes, '9.9')\n"
    "  if good and #sum < 100 then\n"
    "    assert(decimal.compare(decimal.sub(sum, '9.9'), bytes) == 0)\n"
    "  end\n"
    "  local valid, later = pcall(date.add, bytes, 1)\n"
    "  assert(not valid or date.add(later, -1) == date.add(bytes, 0))\n"
    "end";

static void require_success(lua_State *L, int result)
{
    if (result != 0) {
        fprintf(stderr, "%s\n", lua_tostring(L, -1));
        abort();
    }
}

/* Leaves the function of `properties` on top of the stack. */
static lua_State *open_state(void)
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

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static lua_State *L;

    if (L == NULL)
        L = open_state();
    lua_pushvalue(L, -1);
    lua_pushlstring(L, (const char *)data, size);
    require_success(L, lua_pcall(L, 1, 0, 0));
    return 0;
}
