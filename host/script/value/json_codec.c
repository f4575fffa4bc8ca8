#include "script/value/json_codec.h"

#include "script/value/big_number.h"
#include "script/value/int64.h"
#include "script/value/json_tags.h"
#include "script/vm/lock.h"
#include "script/vm/pending_table.h"

#include <lauxlib.h>

#define LIST_MAX 1000000 /* bounds the walk over a sparse table */

void json_codec_register(lua_State *L)
{
    int64_register(L);
    big_number_register(L);
    json_tags_register(L);
}

int json_codec_list_length(lua_State *L, int index)
{
    int last = 0;

    if (!lua_istable(L, index))
        return -1;
    if (lua_getmetatable(L, index) != 0) {
        const void *tag = lua_topointer(L, -1);

        lua_pop(L, 1);
        if (tag != json_tags_get(L)->array && tag != json_tags_get(L)->hidden)
            return -1;
    }
    for (lua_pushnil(L); lua_next(L, index) != 0; lua_pop(L, 1)) {
        lua_Number key = lua_type(L, -2) == LUA_TNUMBER ? lua_tonumber(L, -2)
                                                        : 0;

        if (key < 1 || key > LIST_MAX || key != (int)key) {
            lua_pop(L, 2);
            return -1;
        }
        last = key > last ? (int)key : last;
    }
    return last;
}

/* Leaves only the table argument on the stack, creating one if it is nil. */
static void take_table(lua_State *L)
{
    if (lua_isnoneornil(L, 1)) {
        lua_settop(L, 0);
        lua_newtable(L);
        return;
    }
    luaL_checktype(L, 1, LUA_TTABLE);
    pending_table_complete(L, 1);
    /* tagging a locked table would replace its metatable */
    if (lock_push_real(L, 1))
        luaL_argerror(L, 1, "this table is read-only");
    lua_settop(L, 1);
}

int json_codec_array(lua_State *L)
{
    take_table(L);
    json_tags_push_array(L);
    lua_setmetatable(L, 1);
    return 1;
}

int json_codec_object(lua_State *L)
{
    take_table(L);
    json_tags_push_object(L);
    lua_setmetatable(L, 1);
    return 1;
}

static int raise(lua_State *L, const struct diag *diag)
{
    luaL_where(L, 1);
    lua_pushstring(L, diag->message);
    lua_concat(L, 2);
    return lua_error(L);
}

int json_codec_lua_decode(lua_State *L)
{
    struct diag diag;
    struct text json;

    json.data = luaL_checklstring(L, 1, &json.len);
    if (json_codec_decode(L, json, "value", &diag) != STATUS_OK)
        return raise(L, &diag);
    return 1;
}

int json_codec_lua_encode(lua_State *L)
{
    struct buffer *scratch = &json_tags_get(L)->scratch;
    struct diag diag;

    luaL_checkany(L, 1);
    buffer_clear(scratch);
    if (json_codec_encode(L, 1, "value", scratch, &diag) != STATUS_OK)
        return raise(L, &diag);
    lua_pushlstring(L, scratch->data, scratch->len);
    return 1;
}
