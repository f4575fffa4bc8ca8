#include "script/call/result_use.h"

#include "script/vm/lua_token.h"
#include "script/vm/probe.h"
#include "script/vm/source_set.h"

#define METHOD "dispatch"

struct tokens {
    struct lua_token *items; /* their text is that of the source */
    ptrdiff_t count;
};

static const struct lua_token *at(const struct tokens *t, ptrdiff_t i)
{
    static const struct lua_token end = {.kind = LUA_TOKEN_END};

    return i >= 0 && i < t->count ? &t->items[i] : &end;
}

/* `words` are separated by single spaces. */
static bool is(const struct tokens *t, ptrdiff_t i, const char *words)
{
    const struct lua_token *token = at(t, i);

    while (*words != '\0' && token->kind != LUA_TOKEN_STRING) {
        const size_t len = strcspn(words, " ");

        if (text_equal(token->text, (struct text){words, len}))
            return true;
        words += len + (words[len] == ' ');
    }
    return false;
}

static bool is_name(const struct tokens *t, ptrdiff_t i)
{
    return at(t, i)->kind == LUA_TOKEN_NAME &&
           !is(t, i,
               "and or not return if elseif while until in local for function "
               "goto");
}

/* Whether the expression that ends at `last` ends a statement. */
static bool ends_statement(const struct tokens *t, ptrdiff_t last)
{
    return at(t, last + 1)->kind == LUA_TOKEN_END || is(t, last + 1, "; ::") ||
           (at(t, last + 1)->kind == LUA_TOKEN_NAME &&
            !is(t, last + 1, "and or"));
}

/* Two expressions without an operator between them are two statements. A table
 * constructor may also have a semicolon before an item, but then another
 * separator follows. */
static bool is_statement(const struct tokens *t, ptrdiff_t first,
                         ptrdiff_t last)
{
    const enum lua_token_kind before = at(t, first - 1)->kind;

    if (is(t, first - 1, ";"))
        return ends_statement(t, last) && !is(t, last + 1, ";");
    return ends_statement(t, last) &&
           (is_name(t, first - 1) || is(t, first - 1, ") ] } ... ::") ||
            before == LUA_TOKEN_NUMBER || before == LUA_TOKEN_STRING);
}

/* Returns the bracket that closes the one at `open`, or t->count. */
static ptrdiff_t closing(const struct tokens *t, ptrdiff_t open)
{
    for (int depth = 0; open < t->count; open++) {
        depth += is(t, open, "( { [") - is(t, open, ") } ]");
        if (depth == 0)
            break;
    }
    return open;
}

/* A script can have its own function of that name. */
static bool has_standard_assert(const struct tokens *t)
{
    for (ptrdiff_t i = 0; i < t->count; i++)
        if (is(t, i, "assert") &&
            (is(t, i - 1, "function") || !is(t, i + 1, "(")))
            return false;
    return true;
}

static bool is_test(const struct tokens *t, ptrdiff_t first, ptrdiff_t last)
{
    if (is(t, last + 1, ". [ ( : { ^") ||
        at(t, last + 1)->kind == LUA_TOKEN_STRING)
        return false;
    if (is(t, first - 1, "not"))
        return true;
    if (is(t, first - 1, "if elseif and or") && is(t, last + 1, "then and"))
        return true;
    if (is(t, first - 1, "if elseif and or ( = ,") && is(t, last + 1, "== ~="))
        return is(t, last + 2, "nil");
    return is(t, first - 1, "(") && is(t, first - 2, "assert") &&
           is(t, last + 1, ", )") && has_standard_assert(t) &&
           is_statement(t, first - 2, closing(t, first - 1));
}

/* For `local NAME, ... = CALL`. A later variable of the same name only makes
 * the answer more cautious. */
static bool is_unread_local(const struct tokens *t, ptrdiff_t first,
                            ptrdiff_t last, bool may_test)
{
    ptrdiff_t name = first - 2;

    if (!is(t, first - 1, "=") || !ends_statement(t, last))
        return false;
    while (is_name(t, name) && is(t, name - 1, ","))
        name -= 2;
    if (!is_name(t, name) || !is(t, name - 1, "local"))
        return false;
    for (ptrdiff_t i = last + 1; i < t->count; i++)
        if (at(t, i)->kind == LUA_TOKEN_NAME &&
            text_equal(at(t, i)->text, at(t, name)->text) &&
            !is(t, i - 1, ". : for local") && !is(t, i + 1, "=") &&
            !(may_test && is_test(t, i, i)))
            return false;
    return true;
}

static bool only_tests(const struct tokens *t, ptrdiff_t method)
{
    const ptrdiff_t first = method - 2, last = closing(t, method + 1);

    return is_name(t, first) && is(t, method - 1, ":") &&
           is(t, method + 1, "(") && last < t->count &&
           (is_statement(t, first, last) || is_test(t, first, last) ||
            is_unread_local(t, first, last, true));
}

static struct tokens read_tokens(struct text source, int last_line,
                                 struct arena *arena)
{
    struct lua_lexer lexer = {.source = source, .line = 1};
    struct tokens t = {NULL, 0};
    struct lua_token token;

    for (lua_token_next(&lexer, &token);
         token.kind != LUA_TOKEN_END && token.line <= last_line;
         lua_token_next(&lexer, &token)) {
        token.text = (struct text){source.data + token.from,
                                   token.to - token.from};
        t.items = arena_grow(arena, t.items, (size_t)t.count, sizeof(token));
        t.items[t.count++] = token;
    }
    lua_lexer_free(&lexer);
    return t;
}

bool result_use_only_tests(struct text source, int line, int last_line)
{
    struct arena arena = ARENA_EMPTY;
    const struct tokens t = read_tokens(source, last_line, &arena);
    bool any = false, all = true;

    /* Lua gives a call the line of its parenthesis. */
    for (ptrdiff_t i = 0; i < t.count; i++) {
        const struct text text = t.items[i].text;

        if (t.items[i].line != line && at(&t, i + 1)->line != line)
            continue;
        if (is(&t, i, METHOD)) {
            any = true;
            all &= only_tests(&t, i);
        } else if (t.items[i].kind == LUA_TOKEN_STRING && is(&t, i + 1, "]")) {
            all &= memmem(text.data, text.len, METHOD, strlen(METHOD)) == NULL;
        }
    }
    arena_free(&arena);
    return any && all;
}

bool result_use_caller_only_tests(struct handler_code *code, lua_State *L)
{
    const struct script_probe *probe = code->state->inputs.probe;
    lua_Debug own, caller;
    struct text site, source;
    int64_t known;
    bool added;

    /* A debugger shows every local. After a tail call, the name and the line
     * are those of the call that receives the result. */
    if ((probe != NULL && probe->may_stop) || code->state->sources == NULL ||
        lua_getstack(L, 0, &own) == 0 || lua_getinfo(L, "n", &own) == 0 ||
        own.name == NULL || strcmp(own.name, METHOD) != 0 ||
        lua_getstack(L, 1, &caller) == 0 ||
        lua_getinfo(L, "Sl", &caller) == 0 || *caller.source != '@' ||
        caller.linedefined <= 0)
        return false;
    buffer_clear(&code->scratch);
    buffer_printf(&code->scratch, "%d %d %s", caller.currentline,
                  caller.lastlinedefined, caller.source);
    site = buffer_text(&code->scratch);
    known = map_get(&code->tested_sites, site);
    if (known != MAP_ABSENT)
        return known != 0;
    source = source_set_text(code->state->sources, caller.source + 1);
    return map_put(&code->tested_sites, arena_copy(&code->arena, site),
                   source.data != NULL &&
                       result_use_only_tests(source, caller.currentline,
                                             caller.lastlinedefined),
                   &added) != 0;
}

/* Whether the expression at `first` is an ignored call on this line. `name` is
 * NULL for a call like guards[i](). */
static bool drops(const struct tokens *t, ptrdiff_t first, int line,
                  const char *name)
{
    ptrdiff_t open = first, last = first;

    if (!is_name(t, first) || is(t, first, "then do else end repeat"))
        return false;
    while (is(t, last + 1, ". : ( { [") ||
           at(t, last + 1)->kind == LUA_TOKEN_STRING) {
        open = last + 1;
        last = is(t, open, ". :") ? open + 1 : closing(t, open);
    }
    return open > first && !is(t, open, ". : [") && at(t, open)->line == line &&
           (is(t, open - 1, ") ]") ||
            (name != NULL && is(t, open - 1, name))) &&
           (is_statement(t, first, last) ||
            is_unread_local(t, first, last, false));
}

bool result_use_is_dropped(struct handler_code *code, lua_State *L, int level)
{
    struct arena arena = ARENA_EMPTY;
    lua_Debug callee, caller;
    struct text site, source;
    struct tokens t = {NULL, 0};
    bool dropped = false, added;
    int64_t known;

    if (code->state->sources == NULL || lua_getstack(L, level, &caller) == 0 ||
        lua_getinfo(L, "Sl", &caller) == 0 || *caller.source != '@' ||
        lua_getstack(L, level - 1, &callee) == 0 ||
        lua_getinfo(L, "n", &callee) == 0)
        return false;
    buffer_clear(&code->scratch);
    buffer_append(&code->scratch, caller.source, strlen(caller.source) + 1);
    buffer_append(&code->scratch, &caller.currentline, sizeof(int));
    if (callee.name != NULL)
        buffer_append_string(&code->scratch, callee.name);
    site = buffer_text(&code->scratch);
    known = map_get(&code->tested_sites, site);
    if (known != MAP_ABSENT)
        return known != 0;
    source = source_set_text(code->state->sources, caller.source + 1);
    if (source.data != NULL)
        t = read_tokens(source, caller.lastlinedefined, &arena);
    for (ptrdiff_t i = 0; !dropped && i < t.count; i++)
        dropped = t.items[i].line >= caller.linedefined &&
                  drops(&t, i, caller.currentline, callee.name);
    arena_free(&arena);
    return map_put(&code->tested_sites, arena_copy(&code->arena, site), dropped,
                   &added) != 0;
}
