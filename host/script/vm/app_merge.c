#include "script/vm/app_merge.h"

#include "script/vm/app_table.h"

#include <lauxlib.h>

/* The stack indexes of one value in the three tables, and of its name. */
enum { RELEASED, SPELLED, ACTUAL, PATH, SLOTS };

static void merge(lua_State *L, const struct script_inputs *inputs, int at,
                  int depth);

/* Merges the members that the table in `slot` has, and `result` lacks. */
static void merge_members(lua_State *L, const struct script_inputs *inputs,
                          int at, int slot, int depth)
{
    const int result = lua_gettop(L), key = result + 1;

    for (lua_pushnil(L); lua_next(L, at + slot) != 0; lua_settop(L, key)) {
        lua_pushvalue(L, key);
        lua_rawget(L, result);
        if (!lua_isnil(L, -1))
            continue;
        lua_settop(L, key);
        for (int s = RELEASED; s <= ACTUAL; s++) {
            lua_pushvalue(L, key);
            if (lua_istable(L, at + s)) {
                lua_rawget(L, at + s);
                continue;
            }
            /* The members of a host's own table are its own too. */
            lua_pop(L, 1);
            if (s == SPELLED && lua_islightuserdata(L, at + s))
                lua_pushvalue(L, at + s);
            else
                lua_pushnil(L);
        }
        lua_pushvalue(L, key);
        lua_pushfstring(L, "%s.%s", lua_tostring(L, at + PATH),
                        lua_isstring(L, -1) ? lua_tostring(L, -1) : "?");
        lua_remove(L, -2);
        merge(L, inputs, key + 1, depth + 1);
        lua_pushvalue(L, key);
        lua_insert(L, -2);
        lua_rawset(L, result);
    }
}

/* Whether the value depends on the host, although it looks spelled out. */
static bool differs_here(lua_State *L, int at)
{
    return !lua_islightuserdata(L, at + SPELLED) &&
           !lua_rawequal(L, at + SPELLED, at + ACTUAL) &&
           !(lua_istable(L, at + SPELLED) && lua_istable(L, at + ACTUAL));
}

static void push_own(lua_State *L, const struct script_inputs *inputs, int at,
                     int depth)
{
    /* An unset variable gives nil, which is a valid value. */
    const bool is_set = lua_islightuserdata(L, at + SPELLED) ||
                        (!inputs->rereads && inputs->config != NULL &&
                         !lua_isnil(L, at + ACTUAL));

    if (!is_set && !inputs->stands_in)
        luaL_error(L,
                   "%s is each host's own value, and this host was started "
                   "without it; restart the host with a configuration that "
                   "sets it",
                   lua_tostring(L, at + PATH));
    if (!is_set && depth > 0)
        lua_pushliteral(L, "1");
    else
        lua_pushvalue(L, at + ACTUAL);
}

/* Pushes the result for the SLOTS values from index `at`. */
static void merge(lua_State *L, const struct script_inputs *inputs, int at,
                  int depth)
{
    luaL_checkstack(L, 2 * SLOTS, "app");
    if (depth > APP_TABLE_DEPTH_MAX)
        luaL_error(L, "app is nested too deeply");
    if (differs_here(L, at)) {
        lua_pushvalue(L, at + ACTUAL);
    } else if (lua_islightuserdata(L, at + RELEASED)) {
        push_own(L, inputs, at, depth);
    } else if (!lua_istable(L, at + RELEASED)) {
        lua_pushvalue(L, at + RELEASED);
    } else {
        lua_newtable(L);
        merge_members(L, inputs, at, RELEASED, depth);
        if (lua_istable(L, at + ACTUAL))
            merge_members(L, inputs, at, ACTUAL, depth);
    }
}

void app_merge_push(lua_State *L, const struct script_inputs *inputs)
{
    const char *actual = inputs->config != NULL ? inputs->config : "{}";
    const char *spelled = inputs->spelled != NULL  ? inputs->spelled
                          : inputs->config != NULL ? APP_TABLE_OWN
                                                   : "{}";
    const int at = lua_gettop(L) + 1;

    if (inputs->released == NULL || strcmp(inputs->released, spelled) == 0) {
        app_table_push(L, actual);
        return;
    }
    app_table_push(L, inputs->released);
    app_table_push(L, spelled);
    app_table_push(L, actual);
    lua_pushliteral(L, "app");
    merge(L, inputs, at, 0);
    lua_replace(L, at);
    lua_settop(L, at);
}
