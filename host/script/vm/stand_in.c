#include "script/vm/stand_in.h"

static int absorb(lua_State *L)
{
    if (!script_state_of(L)->inputs.stands_in)
        return luaL_error(L, "a library of the previous release is not loaded");
    /* A generic `for` calls its iterator like this, and must end. */
    if (lua_gettop(L) == 3 && lua_isnil(L, 3))
        return 0;
    lua_pushvalue(L, lua_upvalueindex(1));
    return 1;
}

void stand_in_push(lua_State *L)
{
    static const char *const events[] = {
        "__index", "__newindex", "__call", "__concat", "__len", "__unm",
        "__add",   "__sub",      "__mul",  "__div",    "__mod", "__pow"};

    (void)lua_newuserdata(L, 0);
    lua_newtable(L);
    for (size_t i = 0; i < sizeof(events) / sizeof(*events); i++) {
        lua_pushvalue(L, -2);
        lua_pushcclosure(L, absorb, 1);
        lua_setfield(L, -2, events[i]);
    }
    lua_setmetatable(L, -2);
}
