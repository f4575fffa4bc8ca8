#include "script/vm/app_table.h"

#include <lauxlib.h>
#include <math.h>
#include <string.h>

#define DEPTH_MAX  16
#define SOURCE_MAX ((size_t)8 << 20)

void app_table_note(struct app_table *app, struct text value)
{
    app->external = arena_grow(&app->arena, app->external, app->nexternal,
                               sizeof(value));
    app->external[app->nexternal++] = arena_copy(&app->arena, value);
}

static bool is_escaped(char c)
{
    return (unsigned char)c < ' ' || c == '"' || c == '\\';
}

static void add_secret(struct app_table *app, struct text value)
{
    app->secrets = arena_grow(&app->arena, app->secrets, app->nsecrets,
                              sizeof(value));
    app->secrets[app->nsecrets++] = arena_copy(&app->arena, value);
}

static bool names_secret(lua_State *L, int index)
{
    const char *name = lua_type(L, index) == LUA_TSTRING
                           ? lua_tostring(L, index)
                           : "";

    return strcasestr(name, "secret") != NULL ||
           strcasestr(name, "token") != NULL ||
           strcasestr(name, "password") != NULL ||
           strcasestr(name, "key") != NULL;
}

static void write_string(struct app_table *app, struct text value, bool secret)
{
    if (secret)
        add_secret(app, value);
    for (size_t i = 0; i < app->nexternal; i++)
        if (app->external[i].len > 0 &&
            memmem(value.data, value.len, app->external[i].data,
                   app->external[i].len) != NULL)
            add_secret(app, app->external[i]);
    buffer_append_char(&app->source, '"');
    for (size_t i = 0; i < value.len; i++) {
        if (is_escaped(value.data[i]))
            buffer_printf(&app->source, "\\%03d", value.data[i]);
        else
            buffer_append_char(&app->source, value.data[i]);
    }
    buffer_append_char(&app->source, '"');
}

static const char *write_value(struct app_table *app, lua_State *L, int index,
                               int depth, bool secret)
{
    const char *problem = NULL;
    int top = lua_gettop(L);
    struct text text;

    if (depth > DEPTH_MAX || app->source.len > SOURCE_MAX)
        return "exceeds 16 levels or 8 MiB";
    if (lua_type(L, index) == LUA_TSTRING) {
        text.data = lua_tolstring(L, index, &text.len);
        write_string(app, text, secret);
    } else if (lua_isnumber(L, index) && isfinite(lua_tonumber(L, index))) {
        buffer_printf(&app->source, "%.17g", lua_tonumber(L, index));
    } else if (lua_isboolean(L, index)) {
        buffer_append_string(&app->source,
                             lua_toboolean(L, index) ? "true" : "false");
    } else if (lua_istable(L, index)) {
        luaL_checkstack(L, 4, "app");
        buffer_append_char(&app->source, '{');
        for (lua_pushnil(L); problem == NULL && lua_next(L, index) != 0;
             lua_pop(L, 1)) {
            buffer_append_char(&app->source, '[');
            problem = write_value(app, L, top + 1, depth + 1, false);
            buffer_append_string(&app->source, "]=");
            if (problem == NULL)
                problem = write_value(app, L, top + 2, depth + 1,
                                      secret || names_secret(L, top + 1));
            buffer_append_char(&app->source, ',');
        }
        buffer_append_char(&app->source, '}');
        lua_settop(L, top);
    } else {
        problem = "may hold only strings, finite numbers, booleans and tables";
    }
    return problem;
}

const char *app_table_read(struct app_table *app, lua_State *L, int index)
{
    if (!lua_istable(L, index))
        return "must be a table, like { currency = \"EUR\" }";
    buffer_append_string(&app->source, "return ");
    return write_value(app, L, index, 0, false);
}

void app_table_free(struct app_table *app)
{
    arena_free(&app->arena);
    buffer_free(&app->source);
}
