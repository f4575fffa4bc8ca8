#include "script/declare/fingerprint_compute.h"

#include "base/memory.h"
#include "driver/db/sql_scan.h"
#include "script/vm/lock.h"
#include "script/vm/lua_token.h"
#include "script/vm/source_set.h"

#include <stdlib.h>

static void end_part(struct digest *digest, struct declaration *declaration,
                     enum fingerprint_part part)
{
    digest_end(digest, declaration->fingerprint.part[part]);
}

static int compare_texts(const void *a, const void *b)
{
    const struct text *left = a, *right = b;

    return text_compare(*left, *right);
}

/* Adds a list of texts to the digest in sorted order, so that their order does
 * not matter. */
static void add_sorted(struct digest *digest, const struct text *texts,
                       size_t count)
{
    struct text *sorted = mem_grow(NULL, count + 1, sizeof(*sorted));

    if (count > 0) {
        memcpy(sorted, texts, count * sizeof(*sorted));
        qsort(sorted, count, sizeof(*sorted), compare_texts);
    }
    digest_integer(digest, (int64_t)count);
    for (size_t i = 0; i < count; i++)
        digest_text(digest, sorted[i]);
    mem_free(sorted);
}

static void add_sources(struct digest *digest, const struct declaration *d)
{
    struct text *names = mem_alloc(d->nsources * sizeof(*names));

    for (size_t i = 0; i < d->nsources; i++)
        names[i] = text_of(d->sources[i]);
    add_sorted(digest, names, d->nsources);
    mem_free(names);
}

void fingerprint_compute_sources(struct declaration *declaration)
{
    struct digest digest;

    digest_begin(&digest);
    if (declaration->nsources > 1)
        add_sources(&digest, declaration);
    else
        digest_text(&digest, text_of(declaration->source));
    add_sorted(&digest, declaration->aggregates, declaration->naggregates);
    add_sorted(&digest, declaration->stored, declaration->nstored);
    end_part(&digest, declaration, FINGERPRINT_SOURCES);
    if (declaration->retracts && declaration_is_projection(declaration))
        fingerprint_set_retracting(&declaration->fingerprint);
}

/* --- the key function's own text
 * ----------------------------------------------------------- */

/* The byte range of one `function ... end` in its file. */
struct function {
    size_t from, to;
    int line, open_line; /* lines of the keyword and of its "(" */
    bool is_key;         /* follows "key =" */
    int depth;           /* number of enclosing blocks */
};

#define FUNCTIONS_MAX 64 /* nesting limit */

struct function_scan {
    int first, last; /* line range reported by Lua */
    struct function open[FUNCTIONS_MAX];
    size_t nopen;
    /* the last function on these lines, and the last one that follows "key
     * =" */
    struct function any, key;
    size_t nany, nkey;
    int depth;
};

static bool opens_block(const struct lua_token *token)
{
    return lua_token_is(token, "function") || lua_token_is(token, "do") ||
           lua_token_is(token, "if") || lua_token_is(token, "repeat");
}

static void close_block(struct function_scan *scan,
                        const struct lua_token *token)
{
    struct function *function;

    scan->depth--;
    if (scan->nopen == 0 || scan->open[scan->nopen - 1].depth != scan->depth)
        return;
    function = &scan->open[--scan->nopen];
    function->to = token->to;
    if ((function->line != scan->first && function->open_line != scan->first) ||
        token->line != scan->last)
        return;
    scan->any = *function;
    scan->nany++;
    if (!function->is_key)
        return;
    scan->key = *function;
    scan->nkey++;
}

/* Finds the function that Lua reports on these lines. If there are several,
 * picks the function after "key =". Returns false if the choice is
 * ambiguous. */
static bool find_function(struct text source, int first, int last,
                          struct function *found)
{
    struct function_scan scan = {.first = first, .last = last};
    struct lua_lexer lexer = {.source = source, .line = 1};
    struct lua_token token;
    int behind_key = 0; /* 1: saw "key"; 2: saw "key =" */

    for (lua_token_next(&lexer, &token);
         token.kind != LUA_TOKEN_END && token.line <= last;
         lua_token_next(&lexer, &token)) {
        if (scan.nopen > 0 && scan.open[scan.nopen - 1].open_line == 0 &&
            lua_token_is(&token, "("))
            scan.open[scan.nopen - 1].open_line = token.line;
        if (lua_token_is(&token, "function") && scan.nopen < FUNCTIONS_MAX)
            scan.open[scan.nopen++] = (struct function){
                .from = token.from,
                .line = token.line,
                .is_key = behind_key == 2,
                .depth = scan.depth,
            };
        if (opens_block(&token))
            scan.depth++;
        else if (lua_token_is(&token, "end") || lua_token_is(&token, "until"))
            close_block(&scan, &token);
        if (lua_token_is(&token, "key"))
            behind_key = 1;
        else
            behind_key = behind_key == 1 && lua_token_is(&token, "=") ? 2 : 0;
    }
    lua_lexer_free(&lexer);
    *found = scan.nkey == 1 ? scan.key : scan.any;
    return scan.nkey == 1 || scan.nany == 1;
}

static size_t line_start(struct text source, int line)
{
    struct lua_lexer lexer = {.source = source, .line = 1};
    struct lua_token token;

    do
        lua_token_next(&lexer, &token);
    while (token.kind != LUA_TOKEN_END && token.line < line);
    lua_lexer_free(&lexer);
    return token.from;
}

/* The function's text, or all of its lines if it cannot be identified. */
static struct function function_in(struct text source, const lua_Debug *info)
{
    struct function function;

    if (!find_function(source, info->linedefined, info->lastlinedefined,
                       &function)) {
        function.from = line_start(source, info->linedefined);
        function.to = line_start(source, info->lastlinedefined + 1);
    }
    return function;
}

static void add_function(lua_State *L, struct digest *digest, int reference)
{
    const struct script_state *state = script_state_of(L);
    struct function function;
    struct text source;
    lua_Debug info;

    lua_rawgeti(L, LUA_REGISTRYINDEX, reference);
    if (lua_getinfo(L, ">S", &info) == 0 || *info.what == 'C') {
        digest_text(digest, TEXT_LITERAL("a function of the host"));
        return;
    }
    source = *info.source == '@'
                 ? source_set_text(state->sources, info.source + 1)
                 : text_of(info.source);
    function = function_in(source, &info);
    source_set_tokens(digest, source, function.from, function.to);
}

static void compute_key(lua_State *L, struct declaration *declaration,
                        const struct fingerprint_code *code, int partitions)
{
    struct digest digest;

    digest_begin(&digest);
    digest_integer(&digest, partitions);
    digest_text(&digest, text_of(code->key_field));
    digest_integer(&digest, code->key != LUA_NOREF);
    if (declaration->first_field != NULL) {
        digest_text(&digest, TEXT_LITERAL("by_first"));
        digest_text(&digest, text_of(declaration->first_field));
    } else if (code->key_digest.data != NULL) {
        digest_text(&digest, code->key_digest);
    } else if (code->key != LUA_NOREF && code->key_field == NULL) {
        add_function(L, &digest, code->key);
    }
    if (code->strict_key.data != NULL)
        digest_text(&digest, code->strict_key);
    end_part(&digest, declaration, FINGERPRINT_KEY);
    if (code->key_values.data == NULL)
        return;
    digest_begin(&digest);
    digest_text(&digest, code->key_values);
    digest_end(&digest, declaration->fingerprint.key_values);
}

/* --- shape
 * ----------------------------------------------------------------------------
 */

static void add_field(struct digest *digest,
                      const struct declaration_field *field)
{
    size_t words = 0;

    digest_text(digest, text_of(field->name));
    digest_text(digest, text_of(declaration_field_word(field->type)));
    digest_integer(digest, field->precision);
    digest_integer(digest, field->scale);
    digest_integer(digest, field->unique);
    digest_integer(digest, field->optional);
    while (field->values != NULL && field->values[words] != NULL)
        digest_text(digest, text_of(field->values[words++]));
    digest_integer(digest, (int64_t)words);
}

static void add_tables(struct digest *digest, struct text sql,
                       const char *dialect)
{
    struct buffer tokens = BUFFER_EMPTY;

    sql_scan_tokens(sql, dialect, &tokens);
    digest_text(digest, buffer_text(&tokens));
    buffer_free(&tokens);
}

static void compute_shape(const struct declaration *declaration,
                          struct text tables, const char *dialect, char *out)
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(declaration_kind_word(declaration->kind)));
    digest_text(&digest, text_of(declaration->table));
    digest_integer(&digest, (int64_t)declaration->nfields);
    for (size_t i = 0; i < declaration->nfields; i++)
        add_field(&digest, &declaration->fields[i]);
    if (declaration->tables_file != NULL)
        add_tables(&digest, tables, dialect);
    digest_end(&digest, out);
}

void fingerprint_compute_table(const struct declaration *declaration,
                               char shape[FINGERPRINT_PART_MAX + 1])
{
    compute_shape(declaration, TEXT_NONE, NULL, shape);
}

/* --- code
 * ----------------------------------------------------------------------------
 */

static bool has_text(const struct text *list, size_t count, const char *text)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].data, text) == 0)
            return true;
    return false;
}

/* Digests the declaration's file. The files of its event types count as
 * dependencies, because their upcast steps change what the handlers see. The
 * first event of a stream can have any type. No consumer receives typed events,
 * but projections have stored digests that include them.
 */
static void compute_files(lua_State *L, struct declaration *declaration,
                          const struct fingerprint_code *code,
                          const struct declare_set *set)
{
    const bool with_typed = declaration_is_projection(declaration);
    const struct script_state *state = script_state_of(L);
    const struct event_types *types = &set->event_types;
    struct text *digests = mem_alloc((types->count + 1) * sizeof(*digests));
    char digest[DIGEST_LEN + 1], other[DIGEST_LEN + 1];
    struct digest all;
    size_t count = 0;

    source_set_digest(state->sources, state, code->file, digest);
    for (size_t i = 0; i < types->count; i++) {
        const struct event_type *type = &types->items[i];

        if ((type->layout != NULL && !with_typed) ||
            (declaration->first_field == NULL &&
             !declaration_reads(declaration, text_of(type->name))))
            continue;
        source_set_digest(state->sources, state, type->returned_by, other);
        if (strcmp(other, digest) != 0 && !has_text(digests, count, other))
            digests[count++] = arena_copy(set->arena, text_of(other));
    }
    if (code->strict_code)
        digests[count++] = TEXT_LITERAL("strict");
    if (count > 0) {
        digest_begin(&all);
        digest_text(&all, text_of(digest));
        add_sorted(&all, digests, count);
        digest_end(&all, digest);
    }
    mem_free(digests);
    fingerprint_set_code(declaration->fingerprint.files, declaration->revision,
                         digest);
}

void fingerprint_compute_code(struct declaration *declaration)
{
    char text[DIGEST_LEN + 1];
    struct digest digest;

    digest_begin(&digest);
    add_sorted(&digest, declaration->code, declaration->ncode);
    digest_end(&digest, text);
    fingerprint_set_code(declaration->fingerprint.part[FINGERPRINT_CODE],
                         declaration->revision, text);
}

struct text fingerprint_compute_subject(struct text entry)
{
    return entry.len > FINGERPRINT_ENTRY_DIGEST
               ? (struct text){entry.data + FINGERPRINT_ENTRY_DIGEST,
                               entry.len - FINGERPRINT_ENTRY_DIGEST}
               : TEXT_LITERAL("");
}

void fingerprint_compute(lua_State *L, struct declaration *declaration,
                         const struct fingerprint_code *code,
                         const struct declare_set *set)
{
    fingerprint_compute_sources(declaration);
    compute_key(L, declaration, code, set->partitions);
    compute_shape(declaration, declaration->tables_sql, set->dialect,
                  declaration->fingerprint.part[FINGERPRINT_SHAPE]);
    if (code->raw_tables.data != NULL)
        compute_shape(declaration, code->raw_tables, set->dialect,
                      declaration->fingerprint.raw_shape);
    fingerprint_compute_code(declaration);
    compute_files(L, declaration, code, set);
}

/* Adds the module that a `require` inside a function will load. `lexer` is
 * after that word. For a computed name, adds the whole file instead. */
static void add_required(const struct script_state *state,
                         struct digest *digest, const char *chunk,
                         struct lua_lexer lexer)
{
    struct arena arena = ARENA_EMPTY;
    char text[DIGEST_LEN + 1];
    struct lua_token token;
    struct text source;
    const char *module = NULL;

    /* This also reads the modules that have not been loaded yet. */
    source_set_digest(state->sources, state, chunk, text);
    lua_token_next(&lexer, &token);
    if (lua_token_is(&token, "("))
        lua_token_next(&lexer, &token);
    if (token.kind == LUA_TOKEN_STRING) {
        module = arena_copy(&arena, token.text).data;
        lua_token_next(&lexer, &token);
    }
    if (module != NULL && !lua_token_is(&token, "..")) {
        *text = '\0';
        if (source_set_module(state->sources, module, &chunk, &source))
            source_set_digest(state->sources, state, chunk, text);
    }
    digest_text(digest, text_of(text));
    lua_lexer_free(&lexer);
    arena_free(&arena);
}

/* Pushes the digest of a function's code, and the list of its tokens. */
static void push_code(lua_State *L, struct text source, const lua_Debug *info)
{
    const struct function function = function_in(source, info);
    struct lua_lexer lexer = {
        .source = {source.data, function.to}, .at = function.from, .line = 1};
    char text[DIGEST_LEN + 1];
    struct lua_token token;
    struct digest digest;

    digest_begin(&digest);
    source_set_tokens(&digest, source, function.from, function.to);
    lua_newtable(L);
    for (int n = 1;; n++) {
        bool is_require;

        lua_token_next(&lexer, &token);
        is_require = lua_token_is(&token, "require");
        lua_lexer_free(&lexer); /* the pushes below can raise an error */
        if (token.kind == LUA_TOKEN_END)
            break;
        if (is_require)
            add_required(script_state_of(L), &digest, info->source + 1, lexer);
        lua_pushlstring(L, source.data + token.from, token.to - token.from);
        lua_rawseti(L, -2, n);
    }
    digest_end(&digest, text);
    lua_pushstring(L, text);
    lua_insert(L, -2);
}

/* Like push_code, for the function at index 1. Several digests read each
 * function, so a weak table maps it to its tokens, and its address to its
 * digest. */
static void push_cached_code(lua_State *L, struct text source,
                             const lua_Debug *info)
{
    const int cache = lua_upvalueindex(1);
    void *address = (void *)(uintptr_t)lua_topointer(L, 1);

    lua_pushlightuserdata(L, address);
    lua_rawget(L, cache);
    lua_pushvalue(L, 1);
    lua_rawget(L, cache);
    if (!lua_isnil(L, -1))
        return;
    lua_pop(L, 2);
    push_code(L, source, info);
    lua_pushlightuserdata(L, address);
    lua_pushvalue(L, -3);
    lua_rawset(L, cache);
    lua_pushvalue(L, 1);
    lua_pushvalue(L, -2);
    lua_rawset(L, cache);
}

static int inspect(lua_State *L)
{
    const struct source_set *sources = script_state_of(L)->sources;
    struct text source = TEXT_NONE;
    const char *name;
    lua_Debug info;

    lua_settop(L, 1);
    if (!lua_isfunction(L, 1)) {
        lock_push_real(L, 1);
        return 1 + lua_getmetatable(L, -1);
    }
    lua_pushvalue(L, 1);
    if (lua_getinfo(L, ">S", &info) != 0 && sources != NULL)
        source = source_set_text(sources, info.source + 1);
    if (source.data == NULL)
        return 0;
    push_cached_code(L, source, &info);
    lua_newtable(L);
    for (int i = 1; (name = lua_getupvalue(L, 1, i)) != NULL; i++)
        lua_setfield(L, -2, name);
    lua_getfenv(L, 1);
    lua_newtable(L);
    lua_pushvalue(L, 1);
    for (int i = 1; (name = lua_getlocal(L, NULL, i)) != NULL; i++) {
        lua_pushstring(L, name);
        lua_rawseti(L, -3, i);
    }
    lua_pop(L, 1);
    return 5;
}

void fingerprint_compute_push_inspect(lua_State *L)
{
    lua_newtable(L);
    lua_newtable(L);
    lua_pushliteral(L, "v");
    lua_setfield(L, -2, "__mode");
    lua_setmetatable(L, -2);
    lua_pushcclosure(L, inspect, 1);
}
