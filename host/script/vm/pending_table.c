#include "script/vm/pending_table.h"

#include <lauxlib.h>

#define METATABLE "moontide.pending"

/* `pairs` and `next` already fill a table with this mark, so they need no
 * further test. */
#define MARK "moontide.event"

static const char COMPLETING[] = "local complete, mark_of = ..., getmetatable\n"
                                 "local function completing(base)\n"
                                 "  return function(...)\n"
                                 "    if mark_of((...)) == '" MARK
                                 "' then complete((...)) end\n"
                                 "    return base(...)\n"
                                 "  end\n"
                                 "end\n"
                                 "getmetatable = completing(getmetatable)\n"
                                 "setmetatable = completing(setmetatable)\n"
                                 "table.clear = completing(table.clear)\n";

static int complete(lua_State *L)
{
    pending_table_complete(L, 1);
    return 0;
}

void pending_table_install(lua_State *L)
{
    (void)luaL_newmetatable(L, METATABLE);
    lua_pushliteral(L, MARK);
    lua_setfield(L, -2, "__metatable");
    lua_pop(L, 1);
    if (luaL_loadbufferx(L, COMPLETING, sizeof(COMPLETING) - 1, "=pending",
                         "t") != 0)
        (void)lua_error(L);
    lua_pushcfunction(L, complete);
    lua_call(L, 1, 0);
}

void pending_table_push_metatable(lua_State *L)
{
    luaL_getmetatable(L, METATABLE);
}

bool pending_table_complete(lua_State *L, int index)
{
    bool pending;

    if (lua_getmetatable(L, index) == 0)
        return false;
    pending_table_push_metatable(L);
    pending = lua_rawequal(L, -1, -2) != 0;
    lua_pop(L, 2);
    if (pending) {
        lua_pushvalue(L, index);
        (void)luaL_getmetafield(L, -1, "__fill");
        lua_insert(L, -2);
        lua_call(L, 1, 0);
    }
    return pending;
}
