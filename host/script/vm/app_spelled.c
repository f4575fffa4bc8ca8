/*
 * The configuration runs several times with invented results of `env` and
 * `file`. A value is spelled out if all runs agree on it:
 *
 *   two different results       find  env "X" .. "/v1"   and  env "X" or 5
 *   == and ~= exchanged         finds env "STAGE" == "live"
 *   one variable unset          finds env "X" and 1 or 2
 *
 * script/vm/app_merge.h handles a dependency that these runs miss.
 */
#include "script/vm/app_spelled.h"

#include "script/vm/lua_call.h"
#include "script/vm/lua_token.h"

/* Both are valid as numbers and as strings. */
#define RESULT       "1"
#define OTHER_RESULT "9998"

/* Upvalues: the result, the set of the names that were asked for, and the name
 * of the unset variable or nil. */
static int invent(lua_State *L)
{
    (void)luaL_checkstring(L, 1);
    lua_settop(L, 2);
    lua_pushvalue(L, 1);
    lua_pushboolean(L, 1);
    lua_rawset(L, lua_upvalueindex(2));
    if (!lua_rawequal(L, 1, lua_upvalueindex(3)))
        lua_pushvalue(L, lua_upvalueindex(1));
    return 1;
}

/* Pushes the configuration's table, or nothing if it fails. */
static bool run(lua_State *L, struct text source, const char *result, int asked,
                const char *unset)
{
    struct lua_failure failure;
    struct diag ignored;
    enum lua_outcome outcome;

    if (lua_call_load(L, source, "configuration", &ignored) != STATUS_OK)
        return false;
    lua_newtable(L);
    lua_pushstring(L, result);
    lua_pushvalue(L, asked);
    lua_pushstring(L, unset);
    lua_pushcclosure(L, invent, 3);
    lua_pushvalue(L, -1);
    lua_setfield(L, -3, "env");
    lua_setfield(L, -2, "file");
    lua_setfenv(L, -2);
    outcome = lua_call_protected(L, 0, 1, &failure);
    if (outcome != LUA_CALL_OK && outcome != LUA_CALL_ERROR)
        (void)lua_call_raise_failure(L, &failure);
    if (outcome == LUA_CALL_OK && !lua_istable(L, -1)) {
        lua_pop(L, 1);
        return false;
    }
    return outcome == LUA_CALL_OK;
}

static void mark_tables(lua_State *L, int a, int b, int depth);

/* Marks the member of `a` whose key is on top of the stack, unless `b` has the
 * same value. */
static void mark_member(lua_State *L, int a, int b, int depth)
{
    const int key = lua_gettop(L);

    luaL_checkstack(L, 6, "app");
    lua_pushvalue(L, key);
    lua_rawget(L, a);
    lua_pushvalue(L, key);
    lua_rawget(L, b);
    if (lua_istable(L, key + 1) && lua_istable(L, key + 2) &&
        depth <= APP_TABLE_DEPTH_MAX) {
        mark_tables(L, key + 1, key + 2, depth + 1);
    } else if (!lua_rawequal(L, key + 1, key + 2)) {
        lua_pushvalue(L, key);
        lua_pushlightuserdata(L, NULL);
        lua_rawset(L, a);
    }
    lua_settop(L, key);
}

static void mark_tables(lua_State *L, int a, int b, int depth)
{
    for (lua_pushnil(L); lua_next(L, b) != 0;) {
        lua_pop(L, 1);
        mark_member(L, a, b, depth);
    }
    for (lua_pushnil(L); lua_next(L, a) != 0;) {
        bool lacks;

        lua_pushvalue(L, -2);
        lua_rawget(L, b);
        lacks = lua_isnil(L, -1);
        lua_pop(L, 2);
        if (lacks)
            mark_member(L, a, b, depth);
    }
}

/* Compares `first` with the table on top of the stack, and pops that. */
static void compare(lua_State *L, int first)
{
    lua_pushliteral(L, "app");
    mark_member(L, first, lua_gettop(L) - 1, 0);
    lua_pop(L, 2);
}

static struct text invert(struct text source, struct buffer *out)
{
    struct lua_lexer lexer = {.source = source, .line = 1};
    struct lua_token token;

    buffer_append_text(out, source);
    for (lua_token_next(&lexer, &token); token.kind != LUA_TOKEN_END;
         lua_token_next(&lexer, &token))
        if (lua_token_is(&token, "==") || lua_token_is(&token, "~="))
            out->data[token.from] ^= '=' ^ '~';
    lua_lexer_free(&lexer);
    return buffer_text(out);
}

/* Returns false if the configuration does not run with invented results. */
static bool mark_dependent(struct app_spelled *s, lua_State *L,
                           struct text source, int asked, int first)
{
    lua_pushnil(L);
    if (lua_next(L, asked) == 0)
        return true;
    lua_pop(L, 2);
    if (!run(L, source, OTHER_RESULT, asked, NULL))
        return false;
    compare(L, first);
    if (run(L, invert(source, &s->inverted), RESULT, asked, NULL))
        compare(L, first);
    lua_newtable(L); /* `asked` must not grow during its traversal */
    for (lua_pushnil(L); lua_next(L, asked) != 0; lua_pop(L, 1))
        if (run(L, source, RESULT, first + 1, lua_tostring(L, -2)))
            compare(L, first);
    return true;
}

void app_spelled_find(struct app_spelled *s, lua_State *L, struct text source)
{
    const int asked = lua_gettop(L) + 1, first = asked + 1;
    const char *instead = APP_TABLE_OWN;

    lua_newtable(L);
    if (source.len == 0 || memmem(source.data, source.len, "app", 3) == NULL) {
        instead = "{}";
    } else if (run(L, source, RESULT, asked, NULL) &&
               app_table_read(&s->whole, L, first) == NULL &&
               mark_dependent(s, L, source, asked, first)) {
        lua_getfield(L, first, "app");
        s->app.withholds = &s->whole;
        if (lua_isnil(L, -1))
            instead = "{}";
        else if (app_table_read(&s->app, L, lua_gettop(L)) == NULL)
            instead = NULL;
    }
    if (instead != NULL) {
        buffer_clear(&s->app.source);
        buffer_append_string(&s->app.source, instead);
    }
    lua_settop(L, asked - 1);
}

void app_spelled_free(struct app_spelled *s)
{
    app_table_free(&s->app);
    app_table_free(&s->whole);
    buffer_free(&s->inverted);
}
