#include "script/declare/declare_lint.h"

#include "script/vm/lua_call.h"
#include "script/vm/lua_token.h"
#include "script/vm/require.h"
#include "script/vm/source_set.h"

/* A larger file holds data, and its tokens could exceed limits.memory. */
#define FILE_MAX ((size_t)256 << 10)

static int free_lexer(lua_State *L)
{
    lua_lexer_free(lua_touserdata(L, 1));
    return 0;
}

/* tokens_of(file) -> tokens, values, lines */
static int tokens_of(lua_State *L)
{
    enum { FILE_NAME = 1, LEXER, TOKENS, VALUES, LINES };
    struct lua_lexer *lexer = lua_newuserdata(L, sizeof(*lexer));
    struct lua_token token;

    *lexer = (struct lua_lexer){
        .source = source_set_text(script_state_of(L)->sources,
                                  lua_tostring(L, FILE_NAME)),
        .line = 1};
    lua_newtable(L);
    lua_pushcfunction(L, free_lexer);
    lua_setfield(L, -2, "__gc");
    lua_setmetatable(L, LEXER);
    for (int i = TOKENS; i <= LINES; i++)
        lua_newtable(L);
    for (int i = 1; lua_token_next(lexer, &token), token.kind != LUA_TOKEN_END;
         i++) {
        lua_pushlstring(L, token.text.data, token.text.len);
        if (token.kind == LUA_TOKEN_STRING) {
            lua_rawseti(L, VALUES, i);
            lua_pushliteral(L, "\"");
        }
        lua_rawseti(L, TOKENS, i);
        lua_pushinteger(L, token.line);
        lua_rawseti(L, LINES, i);
    }
    lua_lexer_free(lexer); /* the finalizer is for errors */
    return 3;
}

static void push_files(lua_State *L)
{
    struct source_set *sources = script_state_of(L)->sources;
    size_t count;
    const struct source_digest *files = source_set_files(sources, &count);
    int listed = 0;

    lua_newtable(L);
    for (size_t i = 0; i < count; i++) {
        const char *ending = strrchr(files[i].file, '.');

        if (ending == NULL || strcmp(ending, ".lua") != 0 ||
            source_set_text(sources, files[i].file).len > FILE_MAX)
            continue;
        lua_pushstring(L, files[i].file);
        lua_rawseti(L, -2, ++listed);
    }
}

static void push_analysis(lua_State *L, const char *module)
{
    lua_pushcfunction(L, require_module);
    lua_pushstring(L, module);
    lua_call(L, 1, 1);
    push_files(L);
    lua_pushcfunction(L, tokens_of);
    lua_call(L, 2, 1);
}

void declare_annotate(lua_State *L, struct buffer *out)
{
    push_analysis(L, "moontide.annotations");
    buffer_append_string(out, lua_tostring(L, -1));
}

void declare_lint(lua_State *L, struct declare_set *set)
{
    size_t count = 0, found;
    const char **all;

    push_analysis(L, "moontide.lint");
    found = lua_objlen(L, -1);
    while (set->warnings[count] != NULL)
        count++;
    all = arena_alloc_zero(set->arena, (count + found + 1) * sizeof(*all));
    memcpy(all, set->warnings, count * sizeof(*all));
    for (size_t i = 0; i < found; i++) {
        lua_rawgeti(L, -1, (int)i + 1);
        all[count + i] = arena_string(set->arena, text_of(lua_tostring(L, -1)));
        lua_pop(L, 1);
    }
    set->warnings = all;
}
