#include "script/value/declared_value.h"

#include "script/value/big_number.h"

#include <lauxlib.h>

static void convert(lua_State *L, const struct declaration_field *field);

static void convert_record(lua_State *L, const struct declaration_field *fields,
                           size_t count)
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
        convert(L, &fields[i]);
        lua_rawset(L, -3);
    }
}

static void convert_list(lua_State *L, const struct declaration_field *item)
{
    const int count = lua_istable(L, -1) ? (int)lua_objlen(L, -1) : 0;

    luaL_checkstack(L, 8, "the payload is nested too deeply");
    for (int i = 1; i <= count; i++) {
        lua_rawgeti(L, -1, i);
        convert(L, item);
        lua_rawseti(L, -2, i);
    }
}

/* Replaces the value on top of the stack. */
static void convert(lua_State *L, const struct declaration_field *field)
{
    double number;

    if (field->type == FIELD_RECORD) {
        convert_record(L, field->inner, field->ninner);
    } else if (field->type == FIELD_LIST || field->type == FIELD_SET) {
        convert_list(L, field->inner);
    } else if (field->type == FIELD_DOUBLE &&
               big_number_to_double(L, lua_gettop(L), &number)) {
        lua_pop(L, 1);
        lua_pushnumber(L, number);
    }
}

void declared_value_convert(lua_State *L,
                            const struct declaration_field *fields,
                            size_t count)
{
    convert_record(L, fields, count);
}
