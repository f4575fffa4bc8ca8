#include "script/declare/library_digest.h"

#include "base/arena.h"
#include "base/digest.h"
#include "base/map.h"
#include "script/vm/lock.h"
#include "script/vm/lua_token.h"
#include "script/vm/source_set.h"

#include <dirent.h>
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#define FILE_LIMIT ((size_t)1 << 30)
#define DEPTH_MAX  16 /* ends a cycle of links */

struct search {
    const struct script_state *state;
    const char *templates; /* package.path and package.cpath */
    struct arena arena;
    struct map seen;    /* the names of libraries, modules and files */
    struct text *files; /* their digests */
    size_t count;
};

/* Pushes the text that the result refers to. */
static struct search search_of(lua_State *L)
{
    const struct script_state *state = script_state_of(L);

    lua_rawgeti(L, LUA_REGISTRYINDEX, state->hidden_ref);
    lua_getfield(L, -1, "package");
    lua_getfield(L, -1, "path");
    lua_pushliteral(L, ";");
    lua_getfield(L, -3, "cpath");
    lua_concat(L, 3);
    lua_replace(L, -3);
    lua_pop(L, 1);
    return (struct search){.state = state, .templates = lua_tostring(L, -1)};
}

/* Gets the texts before and after the "?" of the next template. */
static bool next_template(const struct search *s, const char **at,
                          struct text *folder, struct text *ending)
{
    while (**at != '\0') {
        const char *from = *at, *end = strchrnul(from, ';');
        const char *wildcard = memchr(from, '?', (size_t)(end - from));

        *at = end + (*end == ';');
        if (wildcard == NULL || (*from != '/' && !s->state->package_granted))
            continue;
        *folder = (struct text){from, (size_t)(wildcard - from)};
        *ending = (struct text){wildcard + 1, (size_t)(end - wildcard - 1)};
        return true;
    }
    return false;
}

static bool ends_with(struct text text, struct text end)
{
    return text.len >= end.len &&
           text_equal((struct text){text_end(text) - end.len, end.len}, end);
}

/* `kind` separates the names of libraries, modules and files. */
static bool is_new(struct search *s, char kind, struct text name)
{
    char *key = arena_alloc(&s->arena, name.len + 1);
    bool added;

    key[0] = kind;
    memcpy(key + 1, name.data, name.len);
    map_put(&s->seen, (struct text){key, name.len + 1}, 0, &added);
    return added;
}

/* The library of a module or a relative path; empty if it is built in. */
static struct text library_of(const char *module)
{
    static const char *const built_in[] = {
        "bit",  "coroutine", "debug", "ffi",     "io",     "jit",
        "math", "moontide",  "os",    "package", "string", "table"};
    const struct text name = {module, strcspn(module, "./")};

    for (size_t i = 0; i < sizeof(built_in) / sizeof(built_in[0]); i++)
        if (text_equal(name, text_of(built_in[i])))
            return TEXT_LITERAL("");
    return name;
}

/* Whether this process still runs a prior version of a C module. That code
 * must not fill an index in the name of the new file. */
static bool is_replaced(const char *path)
{
    char real[PATH_MAX], line[PATH_MAX + 128];
    FILE *maps = realpath(path, real) ? fopen("/proc/self/maps", "re") : NULL;
    bool found = false;

    if (maps == NULL)
        return false;
    while (!found && fgets(line, sizeof(line), maps) != NULL) {
        const char *name = strstr(line, real);

        found = name != NULL &&
                strcmp(name + strlen(real), " (deleted)\n") == 0;
    }
    (void)fclose(maps);
    return found;
}

static void add_requires(struct search *s, struct text code, bool own);

static void add_file(struct search *s, const char *path, const char *name)
{
    struct buffer content = BUFFER_EMPTY;
    char text[DIGEST_LEN + 1];
    struct digest digest;
    struct diag diag;

    /* `require` cannot load an unreadable or a shadowed file either. */
    if (buffer_read_file(&content, path, FILE_LIMIT, &diag) == STATUS_OK &&
        is_new(s, 'f', text_of(name))) {
        const bool is_lua = ends_with(text_of(name), TEXT_LITERAL(".lua"));

        digest_begin(&digest);
        digest_text(&digest, text_of(name));
        digest_text(&digest, buffer_text(&content));
        digest_integer(&digest, !is_lua && is_replaced(path));
        digest_end(&digest, text);
        s->files = arena_grow(&s->arena, s->files, s->count, sizeof(*s->files));
        s->files[s->count++] = arena_copy(&s->arena, text_of(text));
        if (is_lua)
            add_requires(s, buffer_text(&content), false);
    }
    buffer_free(&content);
}

/* Adds the files with this ending at or below `path`. A file's name is its path
 * without the first `skip` bytes. */
static void add_tree(struct search *s, struct buffer *path, size_t skip,
                     struct text ending, int depth)
{
    const size_t len = path->len;
    const struct dirent *entry;
    struct stat info;
    DIR *folder;

    if (depth > DEPTH_MAX || stat(path->data, &info) != 0)
        return;
    if (S_ISREG(info.st_mode) && ends_with(buffer_text(path), ending))
        add_file(s, path->data, path->data + skip);
    folder = S_ISDIR(info.st_mode) ? opendir(path->data) : NULL;
    if (folder == NULL)
        return;
    while ((entry = readdir(folder)) != NULL) {
        if (entry->d_name[0] == '.')
            continue;
        path->len = len;
        buffer_printf(path, "/%s", entry->d_name);
        add_tree(s, path, skip, ending, depth + 1);
    }
    (void)closedir(folder);
}

static void add_library(struct search *s, struct text name)
{
    struct buffer path = BUFFER_EMPTY;
    struct text folder, ending;

    if (name.len == 0 || !is_new(s, 'l', name))
        return;
    for (const char *at = s->templates;
         next_template(s, &at, &folder, &ending);)
        for (int submodules = 0; submodules <= 1; submodules++) {
            buffer_clear(&path);
            buffer_append_text(&path, folder);
            buffer_append_text(&path, name);
            if (!submodules)
                buffer_append_text(&path, ending);
            add_tree(s, &path, folder.len, ending, 0);
        }
    buffer_free(&path);
}

static void add_module(struct search *s, const char *module, bool own)
{
    struct text source;
    const char *chunk;

    if (!own || !source_set_module(s->state->sources, module, &chunk, &source))
        add_library(s, library_of(module));
    else if (is_new(s, 'm', text_of(module)))
        add_requires(s, source, true);
}

/* `own`: the code belongs to the application. There, a computed name can be any
 * library in `modules`. In a library it is taken for a submodule. */
static void add_requires(struct search *s, struct text code, bool own)
{
    struct lua_lexer lexer = {.source = code, .line = 1};
    struct lua_token token;

    lua_token_next(&lexer, &token);
    while (token.kind != LUA_TOKEN_END) {
        const bool is_require = lua_token_is(&token, "require");
        bool computed = true;

        lua_token_next(&lexer, &token);
        if (!is_require)
            continue;
        if (lua_token_is(&token, "(") || lua_token_is(&token, ","))
            lua_token_next(&lexer, &token);
        if (token.kind == LUA_TOKEN_STRING) {
            const char *module = arena_copy(&s->arena, token.text).data;

            lua_token_next(&lexer, &token);
            computed = lua_token_is(&token, "..");
            if (!own || !computed)
                add_module(s, module, own);
        }
        for (char **module = s->state->inputs.modules;
             own && computed && module != NULL && *module != NULL; module++)
            add_library(s, library_of(*module));
    }
    lua_lexer_free(&lexer);
}

static int by_text(const void *a, const void *b)
{
    return text_compare(*(const struct text *)a, *(const struct text *)b);
}

/* Adds the files to the digest, and frees the search. */
static void finish(struct search *s, struct digest *digest)
{
    if (s->count > 1)
        qsort(s->files, s->count, sizeof(*s->files), by_text);
    for (size_t i = 0; i < s->count; i++)
        digest_text(digest, s->files[i]);
    map_free(&s->seen);
    arena_free(&s->arena);
}

static int describe_code(lua_State *L, struct search *s)
{
    char text[DIGEST_LEN + 1];
    struct digest digest;
    struct text code;

    code.data = lua_tolstring(L, 1, &code.len);
    digest_begin(&digest);
    add_requires(s, code, true);
    finish(s, &digest);
    digest_end(&digest, text);
    lua_pushstring(L, text);
    return s->count > 0;
}

/* The library of the function on top of the stack, or an empty text. *place
 * distinguishes the functions of a file. */
static struct text find_library(lua_State *L, const struct search *s,
                                struct text *file, int *place)
{
    const lua_CFunction function = lua_tocfunction(L, -1);
    struct text folder, ending, found = TEXT_LITERAL("");
    size_t longest = 0;
    const char *path = "";
    lua_Debug info;
    Dl_info object;
    void *address;

    memcpy(&address, &function, sizeof(address));
    if (address != NULL && dladdr(address, &object) != 0) {
        path = object.dli_fname;
        *place = (int)((char *)address - (char *)object.dli_fbase);
    } else if (lua_isfunction(L, -1)) {
        lua_pushvalue(L, -1);
        if (lua_getinfo(L, ">S", &info) != 0 && *info.source == '@') {
            path = info.source + 1;
            *place = info.linedefined;
        }
    }
    for (const char *at = s->templates;
         next_template(s, &at, &folder, &ending);)
        if (folder.len > longest && ends_with(text_of(path), ending) &&
            strncmp(path, folder.data, folder.len) == 0) {
            longest = folder.len;
            *file = text_of(path + longest);
            found = library_of(file->data);
        }
    return found;
}

/* Whether the value at index 1 is a module that the scripts have required, or a
 * member of one. The application's own modules do not count. */
static bool is_exported(lua_State *L, const struct script_state *state)
{
    const int modules = lua_gettop(L) + 1;
    bool found = false;
    struct text source;
    const char *chunk;

    lua_rawgeti(L, LUA_REGISTRYINDEX, state->modules_ref);
    for (lua_pushnil(L); !found && lua_next(L, modules) != 0;
         lua_settop(L, modules + 1)) {
        if (source_set_module(state->sources, lua_tostring(L, -2), &chunk,
                              &source))
            continue;
        found = lua_rawequal(L, 1, -1);
        if (!lock_push_real(L, modules + 2) && !lua_istable(L, -1))
            continue;
        for (lua_pushnil(L); !found && lua_next(L, -2) != 0; lua_pop(L, 1))
            found = lua_rawequal(L, 1, -1);
    }
    lua_settop(L, modules - 1);
    return found;
}

/* Pushes the digest of a library, which is computed once per state. */
static void push_library(lua_State *L, struct search *s, struct text name)
{
    char text[DIGEST_LEN + 1];
    struct digest digest;

    lua_pushlstring(L, name.data, name.len);
    lua_pushvalue(L, -1);
    lua_rawget(L, lua_upvalueindex(1));
    if (!lua_isnil(L, -1))
        return;
    digest_begin(&digest);
    add_library(s, name);
    finish(s, &digest);
    digest_end(&digest, text);
    lua_pop(L, 1);
    lua_pushstring(L, text);
    lua_rawset(L, lua_upvalueindex(1));
    lua_pushstring(L, text);
}

static int describe_value(lua_State *L)
{
    const char *chunk = luaL_checkstring(L, 2);
    struct search s = search_of(L);
    char maker[DIGEST_LEN + 1] = "";
    struct text name, file = TEXT_NONE;
    int place = 0;

    if (s.state->sources == NULL)
        return 0;
    if (lua_type(L, 1) == LUA_TSTRING)
        return describe_code(L, &s);
    lua_pushvalue(L, 1);
    name = find_library(L, &s, &file, &place);
    /* A userdata belongs to the library of its metamethods. */
    if (lua_isuserdata(L, 1) && lua_getmetatable(L, 1) != 0) {
        for (lua_pushnil(L); name.len == 0 && lua_next(L, -2) != 0;
             lua_pop(L, 1))
            name = find_library(L, &s, &file, &place);
        file = TEXT_LITERAL("");
        place = 0;
    }
    if (name.len == 0)
        return 0;
    if (!is_exported(L, s.state))
        source_set_digest(s.state->sources, s.state, chunk, maker);
    push_library(L, &s, name);
    lua_pushfstring(L, "%s %s:%d %s", lua_tostring(L, -1), file.data, place,
                    maker);
    return 1;
}

void library_digest_push_describer(lua_State *L)
{
    lua_newtable(L); /* the digests by library */
    lua_pushcclosure(L, describe_value, 1);
}
