#include "script/value/declared_value.h"

#include "model/field_value.h"
#include "script/value/big_number.h"

#include <lauxlib.h>

void declared_value_convert(lua_State *L,
                            const struct declaration_field *fields,
                            size_t count, bool strict)
{
    if (!lua_istable(L, -1))
        return;
    luaL_checkstack(L, 8, "the payload is nested too deeply");
    for (size_t i = 0; i < count; i++) {
        lua_pushstring(L, fields[i].name);
        lua_pushvalue(L, -1);
        lua_rawget(L, -3);
        if (lua_isnil(L, -1)) {
            lua_pop(L, 2);
            continue;
        }
        declared_value_convert_item(L, &fields[i], strict);
        if (strict && fields[i].optional && lua_islightuserdata(L, -1) &&
            lua_touserdata(L, -1) == NULL) {
            lua_pop(L, 1);
            lua_pushnil(L);
        }
        lua_rawset(L, -3);
    }
}

static void convert_list(lua_State *L, const struct declaration_field *item,
                         bool strict)
{
    const int count = lua_istable(L, -1) ? (int)lua_objlen(L, -1) : 0;

    luaL_checkstack(L, 8, "the payload is nested too deeply");
    for (int i = 1; i <= count; i++) {
        lua_rawgeti(L, -1, i);
        declared_value_convert_item(L, item, strict);
        lua_rawseti(L, -2, i);
    }
}

static void convert_text(lua_State *L, const struct declaration_field *field)
{
    char canonical[CANONICAL_SIZE];
    struct text text;

    text.data = lua_tolstring(L, -1, &text.len);
    if (!field_value_canonical(field, text, canonical))
        return;
    lua_pop(L, 1);
    lua_pushstring(L, canonical);
}

void declared_value_convert_item(lua_State *L,
                                 const struct declaration_field *field,
                                 bool strict)
{
    double number;

    if (field->type == FIELD_RECORD) {
        declared_value_convert(L, field->inner, field->ninner, strict);
    } else if (field->type == FIELD_LIST || field->type == FIELD_SET) {
        convert_list(L, field->inner, strict);
    } else if (field->type == FIELD_DOUBLE &&
               big_number_to_double(L, lua_gettop(L), &number)) {
        lua_pop(L, 1);
        lua_pushnumber(L, number);
    } else if (strict && lua_type(L, -1) == LUA_TSTRING) {
        convert_text(L, field);
    }
}
