#include "script/value/job_options.h"

#include "script/value/value.h"

#include <lauxlib.h>

static struct text text_at_top(lua_State *L)
{
    struct text text;

    text.data = lua_tolstring(L, -1, &text.len);
    return text;
}

/* Pushes an option, and returns whether it is set. */
static bool push_option(lua_State *L, int index, const char *caller,
                        const char *name, int type)
{
    lua_pushstring(L, name);
    lua_rawget(L, index);
    if (!lua_isnil(L, -1) && lua_type(L, -1) != type)
        luaL_error(L, "%s: %s must be a %s, not a %s", caller, name,
                   lua_typename(L, type), value_type_name(L, -1));
    return !lua_isnil(L, -1);
}

struct append_job job_options_read(lua_State *L, int index, const char *caller)
{
    struct append_job job = {.priority = 0};
    enum status status = STATUS_OK;
    int top = lua_gettop(L);
    struct diag diag;

    luaL_checkstack(L, 8, NULL);
    lua_pushliteral(L, "after");
    lua_rawget(L, index);
    if (lua_type(L, -1) == LUA_TNUMBER)
        status = append_job_seconds(&job, lua_tonumber(L, -1), &diag);
    else if (push_option(L, index, caller, "after", LUA_TSTRING))
        status = append_job_after(&job, text_at_top(L), &diag);
    if (status == STATUS_OK && push_option(L, index, caller, "at", LUA_TSTRING))
        status = append_job_at(&job, text_at_top(L), &diag);
    if (status == STATUS_OK &&
        push_option(L, index, caller, "priority", LUA_TNUMBER))
        status = append_job_priority(&job, lua_tonumber(L, -1), &diag);
    if (push_option(L, index, caller, "unique", LUA_TSTRING))
        job.unique = text_at_top(L);
    if (push_option(L, index, caller, "replace", LUA_TBOOLEAN))
        job.replace = lua_toboolean(L, -1) != 0;
    if (status != STATUS_OK || append_job_check(&job, &diag) != STATUS_OK)
        luaL_error(L, "%s: %s", caller, diag.message);
    lua_settop(L, top);
    return job;
}
