#include "script/vm/require.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "base/encoding.h"
#include "script/vm/cjson.h"
#include "script/vm/installed.h"
#include "script/vm/lock.h"
#include "script/vm/lua_call.h"
#include "script/vm/lua_files.h"
#include "script/vm/source_set.h"
#include "script/vm/stand_in.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME_MAX_LEN 200

/* The address of this variable flags a module that is being loaded. */
static const char LOADING_KEY;

/* Standard libraries, which `require` returns if the script can see them. */
static bool is_library(const char *name)
{
    static const char *const names[] = {"string",    "table",  "math", "bit",
                                        "coroutine", "os",     "io",   "debug",
                                        "jit",       "package"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (strcmp(name, names[i]) == 0)
            return true;
    }
    return false;
}

static bool valid_name(const char *name, size_t len)
{
    bool segment = false;

    if (len == 0 || strlen(name) != len)
        return false;
    for (size_t i = 0; i < len; i++) {
        char c = name[i];

        if (c == '.' && segment)
            segment = false;
        else if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                 (c >= '0' && c <= '9') || c == '_' || c == '-')
            segment = true;
        else
            return false;
    }
    return segment;
}

static const struct lua_file *embedded(const char *name)
{
    for (size_t i = 0; i < lua_files_count; i++) {
        if (strcmp(lua_files[i].module, name) == 0)
            return &lua_files[i];
    }
    return NULL;
}

static bool is_inside(const char *path, const char *folder)
{
    size_t len = strlen(folder);

    if (len == 1) /* "/" */
        return true;
    return strncmp(path, folder, len) == 0 && path[len] == '/';
}

void require_chunk_name(const struct script_state *state, const char *path,
                        char *out, size_t size)
{
    const char *name = path, *hidden;
    char visible[PATH_MAX];

    if (state->app_dir != NULL && is_inside(path, state->app_dir)) {
        name = path + strlen(state->app_dir);
    } else if (state->scripts != NULL && is_inside(path, state->scripts)) {
        name = strrchr(state->scripts, '/');
        name = path + (name - state->scripts);
    }
    /* A Kubernetes volume links each file into a folder "..TIMESTAMP". */
    hidden = name != path ? strstr(name, "/..") : NULL;
    if (hidden == NULL)
        hidden = name + strlen(name);
    (void)snprintf(visible, sizeof(visible), "%.*s%s", (int)(hidden - name),
                   name, *hidden != '\0' ? strchrnul(hidden + 1, '/') : "");
    (void)snprintf(out, size, "%s", visible + (visible[0] == '/'));
}

enum found { FOUND_NOT, FOUND_FILE, FOUND_OUTSIDE };

/* Finds root/rel.lua or root/rel/init.lua, and stores its real path in
 * `path`. */
static enum found find_below(const char *root, const char *rel,
                             char path[PATH_MAX])
{
    static const char *const endings[] = {".lua", "/init.lua"};
    char wanted[PATH_MAX];

    if (root == NULL)
        return FOUND_NOT;
    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        int len = snprintf(wanted, sizeof(wanted), "%s/%s%s", root, rel,
                           endings[i]);

        if (len < 0 || (size_t)len >= sizeof(wanted) ||
            realpath(wanted, path) == NULL)
            continue;
        return is_inside(path, root) ? FOUND_FILE : FOUND_OUTSIDE;
    }
    return FOUND_NOT;
}

static enum found find_file(const struct script_state *state, const char *name,
                            char path[PATH_MAX])
{
    char rel[NAME_MAX_LEN + 1];
    enum found found;

    (void)snprintf(rel, sizeof(rel), "%s", name);
    for (char *c = rel; *c != '\0'; c++) {
        if (*c == '.')
            *c = '/';
    }
    found = find_below(state->scripts, rel, path);
    return found != FOUND_NOT ? found : find_below(state->app_dir, rel, path);
}

bool require_is_external(const char *name)
{
    size_t len = strlen(name);

    return len <= NAME_MAX_LEN && valid_name(name, len) && !is_library(name) &&
           !cjson_is_module(name) && embedded(name) == NULL;
}

bool require_find(const struct script_state *state, const char *name,
                  char path[PATH_MAX])
{
    return require_is_external(name) &&
           find_file(state, name, path) == FOUND_FILE;
}

/* After loading, `require` uses the stored source, even if the file has
 * changed. */
static bool push_kept(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);
    const char *chunk;
    struct text source;
    char path[PATH_MAX];
    struct diag diag;

    if (!source_set_module(state->sources, name, &chunk, &source)) {
        if (find_file(state, name, path) == FOUND_FILE)
            luaL_error(
                L,
                "require \"%s\": a module that a handler requires by a "
                "computed name is not part of the loaded version; require it "
                "at the top of the file, or use a literal name",
                name);
        return false;
    }
    if (lua_call_load(L, source, chunk, &diag) != STATUS_OK)
        luaL_error(L, "require \"%s\": %s", name, diag.message);
    return true;
}

/* Pushes the chunk of a file of the application; false if there is none. */
static bool push_file(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);
    char path[PATH_MAX];
    char chunk[PATH_MAX];
    struct buffer source = BUFFER_EMPTY;
    struct diag diag;
    enum found found;
    enum status status;

    if (state->sources != NULL && source_set_is_sealed(state->sources))
        return push_kept(L, name);
    found = find_file(state, name, path);
    if (found == FOUND_OUTSIDE)
        luaL_error(L, "require \"%s\": the file is outside the application",
                   name);
    if (found == FOUND_NOT)
        return false;
    require_chunk_name(state, path, chunk, sizeof(chunk));
    status = encoding_read_file(&source, path, REQUIRE_SOURCE_LIMIT, &diag);
    if (status == STATUS_OK)
        status = lua_call_load(L, buffer_text(&source), chunk, &diag);
    if (status == STATUS_OK && state->sources != NULL)
        source_set_add(state->sources, chunk, name, buffer_text(&source));
    buffer_free(&source);
    if (status != STATUS_OK)
        luaL_error(L, "require \"%s\": %s", name, diag.message);
    return true;
}

/* Runs the chunk on top of the stack with the arguments (name, native), and
 * leaves its result on the stack. */
static void run_module(lua_State *L, const char *name, bool native)
{
    struct script_state *state = script_state_of(L);
    const int64_t deadline = state->limits.deadline;
    struct lua_failure failure;
    enum lua_outcome outcome;

    lua_pushstring(L, name);
    if (native) {
        script_state_push_native(state, L);
        limits_allow_load(&state->limits);
    }
    /* protected, so that a failure can clear the loading flag */
    outcome = lua_call_protected(L, native ? 2 : 1, 1, &failure);
    if (native)
        state->limits.deadline = deadline;
    if (outcome != LUA_CALL_OK) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, state->modules_ref);
        lua_pushnil(L);
        lua_setfield(L, -2, name);
        if (failure.outcome == LUA_CALL_ERROR)
            luaL_error(L, "require \"%s\": %s", name, failure.message);
        (void)lua_call_raise_failure(L, &failure);
    }
    if (lua_isnil(L, -1)) {
        lua_pop(L, 1);
        lua_pushboolean(L, 1);
    }
}

/* Pushes an already loaded module or a library; false if there is none. */
static bool push_known(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);

    lua_rawgeti(L, LUA_REGISTRYINDEX, state->modules_ref);
    lua_getfield(L, -1, name);
    if (lua_touserdata(L, -1) == (void *)(uintptr_t)&LOADING_KEY)
        luaL_error(L,
                   "require \"%s\": it is already being loaded (the files "
                   "require each other)",
                   name);
    if (!lua_isnil(L, -1))
        return true;
    if (!is_library(name))
        return false;
    lua_rawgeti(L, LUA_REGISTRYINDEX, state->globals_ref);
    lua_getfield(L, -1, name);
    return !lua_isnil(L, -1);
}

static int not_found(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);
    char scripts[PATH_MAX];

    if (is_library(name) || strcmp(name, "ffi") == 0)
        return luaL_error(L,
                          "require \"%s\": this library is unavailable unless "
                          "grants in moontide.conf.lua lists it",
                          name);
    if (state->scripts == NULL)
        return luaL_error(L, "require \"%s\": there is no such module; %s",
                          name, installed_hint(L, name));
    require_chunk_name(state, state->scripts, scripts, sizeof(scripts));
    (void)installed_hint(L, name);
    luaL_gsub(L, name, ".", "/");
    return luaL_error(L,
                      "require \"%s\": there is neither %s/%s.lua nor"
                      " %s.lua in the application; %s",
                      name, scripts, lua_tostring(L, -1), lua_tostring(L, -1),
                      lua_tostring(L, -2));
}

/* Records which application file required the module. */
static void note_caller(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);
    lua_Debug info;

    if (state->sources == NULL || source_set_is_sealed(state->sources))
        return;
    for (int level = 1; lua_getstack(L, level, &info) != 0; level++) {
        if (lua_getinfo(L, "S", &info) == 0 || *info.source != '@')
            continue;
        source_set_require(state->sources, info.source + 1, name);
        return;
    }
}

/* Pushes the replacement that a spec has set for the module, if any. */
static bool push_mock(lua_State *L, const char *name)
{
    if (script_state_of(L)->inputs.mock == NULL || embedded(name) != NULL)
        return false;
    lua_pushcfunction(L, require_module);
    lua_pushliteral(L, "moontide.mock_proxy");
    lua_call(L, 1, 1);
    lua_pushstring(L, name);
    lua_call(L, 1, 1);
    return !lua_isnil(L, -1);
}

int require_module(lua_State *L)
{
    struct script_state *state = script_state_of(L);
    const struct lua_file *file;
    size_t len;
    const char *name = luaL_checklstring(L, 1, &len);
    struct diag diag;
    int64_t left;

    lua_settop(L, 1);
    if (len > NAME_MAX_LEN)
        return luaL_error(L, "require: the name is too long");
    if (!valid_name(name, len))
        return luaL_error(L,
                          "require \"%s\": a module is named by words"
                          " joined with dots, as in \"lib.money\"",
                          name);
    note_caller(L, name);
    if (push_known(L, name) || push_mock(L, name))
        return 1;
    lua_settop(L, 1);
    lua_rawgeti(L, LUA_REGISTRYINDEX, state->modules_ref);

    left = state->limits.deadline - clock_monotonic();
    file = embedded(name);
    if (cjson_is_module(name)) {
        cjson_push(L, name);
    } else if (file != NULL) {
        if (lua_call_load(L, (struct text){file->data, file->len},
                          file->chunk + 1, &diag) != STATUS_OK)
            return luaL_error(L, "%s", diag.message);
        lua_pushlightuserdata(L, (void *)(uintptr_t)&LOADING_KEY);
        lua_setfield(L, 2, name);
        run_module(L, name, true);
        if (strcmp(name, "moontide") == 0)
            lock_members(L, name);
        if (lua_istable(L, -1))
            lock_library(L, name);
    } else if (push_file(L, name)) {
        lua_pushlightuserdata(L, (void *)(uintptr_t)&LOADING_KEY);
        lua_setfield(L, 2, name);
        run_module(L, name, false);
    } else if ((state->package_granted || installed_allows(state, name)) &&
               (!state->inputs.stands_in || installed_exists(L, name))) {
        installed_push(L, name);
    } else if (state->inputs.stands_in) {
        stand_in_push(L);
    } else {
        return not_found(L, name);
    }
    lua_pushvalue(L, -1);
    lua_setfield(L, 2, name);
    /* A built-in module loads on first use, which is not the caller's work.
     * Failed loads do count, because a script can repeat them forever. */
    if (file != NULL || cjson_is_module(name))
        (void)limits_replace_time(&state->limits, left);
    return 1;
}

int require_from_script(lua_State *L)
{
    static const char internal[] = "moontide.declare", own[] = "@moontide/";
    const char *name = luaL_checkstring(L, 1);
    lua_Debug caller;

    if (strncmp(name, internal, sizeof(internal) - 1) == 0 &&
        (lua_getstack(L, 1, &caller) == 0 ||
         lua_getinfo(L, "S", &caller) == 0 ||
         strncmp(caller.source, own, sizeof(own) - 1) != 0))
        return luaL_error(
            L, "require \"%s\": the module is internal; use \"moontide\"",
            name);
    return require_module(L);
}
