#include "script/value/big_number.h"

#include "script/value/int64.h"

#include <lauxlib.h>
#include <locale.h>
#include <math.h>
#include <stdlib.h>

#define TYPE      "moontide.big_number"
#define SHOWN_MAX 60

struct text big_number_text(lua_State *L, int index)
{
    const char *text = lua_type(L, index) == LUA_TUSERDATA
                           ? luaL_testudata(L, index, TYPE)
                           : NULL;

    return text != NULL ? (struct text){text, lua_objlen(L, index) - 1}
                        : TEXT_NONE;
}

void big_number_push(lua_State *L, struct text text)
{
    char *copy = lua_newuserdata(L, text.len + 1);

    memcpy(copy, text.data, text.len);
    copy[text.len] = '\0';
    luaL_setmetatable(L, TYPE);
}

bool big_number_to_double(lua_State *L, int index, double *number)
{
    const struct text text = big_number_text(L, index);
    int64_t integer;

    if (lua_type(L, index) == LUA_TNUMBER) {
        *number = lua_tonumber(L, index);
    } else if (text.data != NULL) {
        locale_t plain = newlocale(LC_ALL_MASK, "C", NULL);

        *number = strtod_l(text.data, NULL, plain);
        freelocale(plain);
    } else if (int64_read(L, index, &integer) == INT64_VALUE) {
        *number = (double)integer;
    } else {
        return false;
    }
    return isfinite(*number);
}

static int to_string(lua_State *L)
{
    lua_pushstring(L, luaL_checkudata(L, 1, TYPE));
    return 1;
}

static int equals(lua_State *L)
{
    lua_pushboolean(L,
                    text_equal(big_number_text(L, 1), big_number_text(L, 2)));
    return 1;
}

static int refuse(lua_State *L)
{
    struct text text = big_number_text(L, 1);

    if (text.data == NULL)
        text = big_number_text(L, 2);
    lua_pushlstring(L, text.data, text.len < SHOWN_MAX ? text.len : SHOWN_MAX);
    return luaL_error(L,
                      "the number %s%s does not fit into 64 bits; use "
                      "tostring(), or write such values as text",
                      lua_tostring(L, -1), text.len > SHOWN_MAX ? "..." : "");
}

void big_number_register(lua_State *L)
{
    static const luaL_Reg methods[] = {
        {"__tostring", to_string},
        {"__eq", equals},
        {"__add", refuse},
        {"__sub", refuse},
        {"__mul", refuse},
        {"__div", refuse},
        {"__mod", refuse},
        {"__pow", refuse},
        {"__unm", refuse},
        {"__lt", refuse},
        {"__le", refuse},
        {"__concat", refuse},
        {"__call", refuse}, /* used by tonumber, see guarded.c */
        {NULL, NULL},
    };

    luaL_newmetatable(L, TYPE);
    luaL_register(L, NULL, methods);
    lua_pushliteral(L, TYPE);
    lua_setfield(L, -2, "__metatable");
    lua_pop(L, 1);
}
