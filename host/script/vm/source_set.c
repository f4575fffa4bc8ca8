#include "script/vm/source_set_parts.h"

#include "base/encoding.h"
#include "base/memory.h"
#include "script/vm/lua_token.h"
#include "script/vm/require.h"

#include <limits.h>
#include <stdlib.h>

struct source_set *source_set_new(void)
{
    struct source_set *set = mem_alloc(sizeof(*set));

    set->settings.app = TEXT_LITERAL("{}");
    set->settings.keys = set->settings.needs = TEXT_LITERAL("");
    return set;
}

void source_set_free(struct source_set *set)
{
    if (set == NULL)
        return;
    mem_free(set->digests);
    arena_free(&set->arena);
    mem_free(set);
}

static const char *name_at(const struct named_list *list, size_t i)
{
    return *(const char **)list->items[i];
}

/* The index of the first item whose name is not less than `name`. */
static size_t place_of(const struct named_list *list, const char *name)
{
    size_t low = 0, high = list->count;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;

        if (strcmp(name_at(list, middle), name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void *source_set_find(const struct named_list *list, const char *name)
{
    const size_t at = place_of(list, name);

    return at < list->count && strcmp(name_at(list, at), name) == 0
               ? list->items[at]
               : NULL;
}

/* Does nothing if the list has the item already. */
static void insert(struct source_set *set, struct named_list *list, void *item)
{
    const size_t at = place_of(list, *(const char **)item);

    if (at < list->count && list->items[at] == item)
        return;
    list->items = arena_grow(&set->arena, list->items, list->count,
                             sizeof(item));
    memmove(list->items + at + 1, list->items + at,
            (list->count++ - at) * sizeof(item));
    list->items[at] = item;
}

static struct module *add_module(struct source_set *set, const char *name)
{
    struct module *module = source_set_find(&set->modules, name);

    if (module == NULL) {
        module = arena_alloc_zero(&set->arena, sizeof(*module));
        module->name = arena_string(&set->arena, text_of(name));
        insert(set, &set->modules, module);
    }
    return module;
}

static void want(struct source_set *set, struct source_file *file,
                 struct text module)
{
    /* No file can have such a name. */
    if (module.len > 0 && memchr(module.data, '\0', module.len) == NULL)
        insert(set, &file->wanted,
               add_module(set, arena_string(&set->arena, module)));
}

static void add_token(struct digest *digest, const struct lua_token *token)
{
    digest_integer(digest, token->kind);
    digest_text(digest, token->text);
}

/* State of the token scan that detects `require "x"` and `require("x")`. */
struct require_scan {
    enum { REQUIRE_NONE, REQUIRE_NAME, REQUIRE_OPEN } seen;
};

static bool scan_token(struct require_scan *scan, const struct lua_token *token)
{
    bool found = scan->seen != REQUIRE_NONE && token->kind == LUA_TOKEN_STRING;

    if (scan->seen == REQUIRE_NAME && lua_token_is(token, "("))
        scan->seen = REQUIRE_OPEN;
    else
        scan->seen = lua_token_is(token, "require") ? REQUIRE_NAME
                                                    : REQUIRE_NONE;
    return found;
}

static void read_tokens(struct source_set *set, struct source_file *file)
{
    struct lua_lexer lexer = {.source = file->text, .line = 1};
    struct require_scan scan = {REQUIRE_NONE};
    struct lua_token token;
    struct digest digest;

    digest_begin(&digest);
    for (lua_token_next(&lexer, &token); token.kind != LUA_TOKEN_END;
         lua_token_next(&lexer, &token)) {
        add_token(&digest, &token);
        if (scan_token(&scan, &token))
            want(set, file, token.text);
    }
    digest_end(&digest, file->digest);
    lua_lexer_free(&lexer);
}

struct source_file *source_set_add_file(struct source_set *set,
                                        const char *chunk, struct text source,
                                        bool other)
{
    struct source_file *file = arena_alloc_zero(&set->arena, sizeof(*file));
    struct digest digest;

    file->chunk = arena_string(&set->arena, text_of(chunk));
    file->text = arena_copy(&set->arena, source);
    digest_begin(&digest);
    digest_text(&digest, file->text);
    digest_end(&digest, file->content);
    file->other = other;
    insert(set, &set->files, file);
    if (!other)
        read_tokens(set, file);
    return file;
}

static struct source_file *find_file(const struct source_set *set,
                                     const char *chunk)
{
    return source_set_find(&set->files, chunk);
}

void source_set_add(struct source_set *set, const char *chunk,
                    const char *module, struct text source)
{
    struct source_file *file = find_file(set, chunk);

    if (file == NULL)
        file = source_set_add_file(set, chunk, source, false);
    if (module != NULL) {
        add_module(set, module)->file = file;
    } else {
        file->declares = true;
        insert(set, &set->declaring, file);
    }
}

void source_set_add_other(struct source_set *set, const char *path,
                          struct text content)
{
    if (find_file(set, path) == NULL)
        (void)source_set_add_file(set, path, content, true);
}

void source_set_require(struct source_set *set, const char *chunk,
                        const char *module)
{
    struct source_file *file = set->sealed ? NULL : find_file(set, chunk);

    if (file != NULL)
        want(set, file, text_of(module));
}

struct text source_set_text(const struct source_set *set, const char *chunk)
{
    const struct source_file *file = find_file(set, chunk);

    return file != NULL ? file->text : TEXT_NONE;
}

static bool give(const struct source_file *file, const char **chunk,
                 struct text *source)
{
    if (file == NULL)
        return false;
    *chunk = file->chunk;
    *source = file->text;
    return true;
}

bool source_set_late(const struct source_set *set, size_t n, const char **chunk,
                     struct text *source)
{
    for (size_t i = 0; i < set->files.count; i++) {
        const struct source_file *file = set->files.items[i];

        if (file->late && n-- == 0)
            return give(file, chunk, source);
    }
    return false;
}

bool source_set_declaring(const struct source_set *set, size_t n,
                          const char **chunk, struct text *source)
{
    return n < set->declaring.count &&
           give(set->declaring.items[n], chunk, source);
}

bool source_set_is_sealed(const struct source_set *set)
{
    return set->sealed;
}

bool source_set_module(const struct source_set *set, const char *module,
                       const char **chunk, struct text *source)
{
    const struct module *found = source_set_find(&set->modules, module);

    return found != NULL && give(found->file, chunk, source);
}

const char *source_set_required(const struct source_set *set, size_t n)
{
    return n < set->modules.count ? name_at(&set->modules, n) : NULL;
}

bool source_set_mentions(const struct source_set *set, const char *name)
{
    bool found = false;

    for (size_t i = 0; !found && i < set->files.count; i++) {
        const struct source_file *file = set->files.items[i];
        struct lua_lexer lexer = {.source = file->text, .line = 1};
        struct lua_token token;
        bool is_member = false;

        if (file->other ||
            memmem(file->text.data, file->text.len, name, strlen(name)) == NULL)
            continue;
        for (lua_token_next(&lexer, &token);
             !found && token.kind != LUA_TOKEN_END;
             lua_token_next(&lexer, &token)) {
            found = !is_member && lua_token_is(&token, name);
            is_member = lua_token_is(&token, ".") || lua_token_is(&token, ":");
        }
        lua_lexer_free(&lexer);
    }
    return found;
}

const struct source_settings *source_set_settings(const struct source_set *set)
{
    return &set->settings;
}

void source_set_configure(struct source_set *set,
                          const struct source_settings *settings)
{
    set->settings = (struct source_settings){
        .strict = settings->strict,
        .app = arena_copy(&set->arena, settings->app),
        .keys = arena_copy(&set->arena, settings->keys),
        .needs = arena_copy(&set->arena, settings->needs),
    };
}

void source_set_describe(const struct source_set *set, struct buffer *out)
{
    buffer_printf(
        out, "strict = %s\napp = ", set->settings.strict ? "true" : "false");
    buffer_append_text(out, set->settings.app);
    buffer_append_char(out, '\n');
}

/* --- the version ---------------------------------------------------------- */

const struct source_digest *source_set_files(struct source_set *set,
                                             size_t *count)
{
    *count = set->files.count;
    if (set->digests != NULL)
        return set->digests;
    set->digests = mem_alloc((*count + 1) * sizeof(*set->digests));
    for (size_t i = 0; i < *count; i++) {
        const struct source_file *file = set->files.items[i];

        set->digests[i].file = file->chunk;
        memcpy(set->digests[i].digest, file->content, sizeof(file->content));
    }
    return set->digests;
}

static void add_use(struct digest *digest, const char *role, const char *name,
                    const struct source_file *file)
{
    digest_text(digest, text_of(role));
    digest_text(digest, text_of(name));
    digest_text(digest, text_of(file->content));
    digest_integer(digest, file->other);
    for (size_t i = 0; i < file->wanted.count; i++) {
        const struct module *module = file->wanted.items[i];

        if (module->file != NULL)
            digest_text(digest, text_of(module->name));
    }
    digest_text(digest, TEXT_NONE);
}

/* A file counts under the name by which it is loaded. Its path would depend on
 * the setting `scripts`. */
void source_set_version(const struct source_set *set, char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    for (size_t i = 0; i < set->declaring.count; i++) {
        const struct source_file *file = set->declaring.items[i];
        const char *slash = strrchr(file->chunk, '/');

        add_use(&digest, "script", slash != NULL ? slash + 1 : file->chunk,
                file);
    }
    for (size_t i = 0; i < set->modules.count; i++) {
        const struct module *module = set->modules.items[i];

        if (module->file != NULL)
            add_use(&digest, "module", module->name, module->file);
    }
    for (size_t i = 0; i < set->files.count; i++) {
        const struct source_file *file = set->files.items[i];

        if (file->other)
            add_use(&digest, "other", file->chunk, file);
    }
    digest_integer(&digest, set->settings.strict);
    digest_text(&digest, set->settings.app);
    digest_text(&digest, set->settings.keys);
    digest_end(&digest, out);
}

/* --- a file and its dependencies ------------------------------------------ */

/* Reads the file of a module that has not been required yet. Returns whether it
 * has searched for one. */
static bool search(struct source_set *set, const struct script_state *state,
                   struct module *module)
{
    struct buffer source = BUFFER_EMPTY;
    char path[PATH_MAX], chunk[PATH_MAX];

    if (set->sealed || module->searched || module->file != NULL)
        return false;
    module->searched = true;
    if (!require_find(state, module->name, path))
        return true;
    require_chunk_name(state, path, chunk, sizeof(chunk));
    module->file = find_file(set, chunk);
    if (module->file == NULL &&
        encoding_read_file(&source, path, REQUIRE_SOURCE_LIMIT, NULL) ==
            STATUS_OK) {
        module->file = source_set_add_file(set, chunk, buffer_text(&source),
                                           false);
        module->file->late = true;
    }
    buffer_free(&source);
    return true;
}

struct reached {
    const struct module **modules; /* the modules that have a file */
    size_t count, capacity;
};

static void reach(struct source_set *set, const struct script_state *state,
                  const struct source_file *file, struct reached *reached)
{
    for (size_t i = 0; i < file->wanted.count; i++) {
        struct module *module = file->wanted.items[i];

        (void)search(set, state, module);
        if (module->file == NULL || module->walk == set->walks)
            continue;
        module->walk = set->walks;
        if (reached->count == reached->capacity) {
            reached->capacity = 2 * reached->count + 16;
            reached->modules = mem_grow(reached->modules, reached->capacity,
                                        sizeof(struct module *));
        }
        reached->modules[reached->count++] = module;
    }
}

void source_set_seal(struct source_set *set, const struct script_state *state)
{
    /* A file that is read may add modules anywhere in the list. */
    for (bool searched = true; searched;) {
        searched = false;
        for (size_t i = 0; i < set->modules.count; i++)
            searched |= search(set, state, set->modules.items[i]);
    }
    set->sealed = true;
}

static int compare_modules(const void *a, const void *b)
{
    return strcmp((*(const struct module *const *)a)->name,
                  (*(const struct module *const *)b)->name);
}

void source_set_digest(struct source_set *set, const struct script_state *state,
                       const char *chunk, char out[DIGEST_LEN + 1])
{
    const struct source_file *file = find_file(set, chunk);
    struct reached reached = {.count = 0};
    struct digest digest;

    set->walks++;
    digest_begin(&digest);
    if (file != NULL) {
        digest_text(&digest, text_of(file->digest));
        reach(set, state, file, &reached);
    }
    for (size_t i = 0; i < reached.count; i++)
        reach(set, state, reached.modules[i]->file, &reached);
    if (reached.count > 0)
        qsort(reached.modules, reached.count, sizeof(struct module *),
              compare_modules);
    for (size_t i = 0; i < reached.count; i++) {
        digest_text(&digest, text_of(reached.modules[i]->name));
        digest_text(&digest, text_of(reached.modules[i]->file->digest));
    }
    digest_end(&digest, out);
    mem_free(reached.modules);
}

void source_set_tokens(struct digest *digest, struct text source, size_t from,
                       size_t to)
{
    struct lua_lexer lexer = {.source = source, .line = 1};
    struct lua_token token;

    for (lua_token_next(&lexer, &token);
         token.kind != LUA_TOKEN_END && token.from < to;
         lua_token_next(&lexer, &token))
        if (token.from >= from)
            add_token(digest, &token);
    lua_lexer_free(&lexer);
}
