#include "front/kit/debugger_prompt.h"

#include "base/clock.h"
#include "base/encoding.h"
#include "base/secrets.h"
#include "script/vm/lua_call.h"
#include "script/vm/lua_files.h"
#include "script/vm/require.h"

#include <stdio.h>

/* The time limit of each command at the prompt. */
#define COMMAND_TIME (3600 * CLOCK_SECOND)
#define LEVELS_MAX   200 /* the prompt sees only the innermost frames */

struct prompt {
    const struct debugger_site *site;
    struct buffer text; /* the last result of a function below */
    int error;          /* registry reference, or LUA_NOREF */
};

static struct prompt *prompt_of(lua_State *L)
{
    return lua_touserdata(L, lua_upvalueindex(1));
}

int debugger_site_file(const struct debugger_site *site, const lua_Debug *frame)
{
    static const char own[] = "@moontide/";
    const char *source = frame->source;

    if (source[0] != '@' || strncmp(source, own, sizeof(own) - 1) == 0)
        return LINE_NO_FILE;
    /* Specs load installed packages, such as busted, by absolute paths. */
    if (site->limits == NULL && source[1] == '/' &&
        strncmp(source + 1, site->folder, strlen(site->folder)) != 0)
        return LINE_NO_FILE;
    return line_counts_file(site->files, site->folder, source + 1);
}

/* Finding a level takes time in proportion to it, so counting one by one would
 * take minutes in a runaway recursion. */
static int depth_of(lua_State *L)
{
    lua_Debug frame;
    int depth = 0;

    for (int step = 1 << 20; step > 0; step /= 2)
        if (lua_getstack(L, depth + step - 1, &frame) != 0)
            depth += step;
    return depth;
}

static void set_integer(lua_State *L, const char *key, int value)
{
    lua_pushinteger(L, value);
    lua_setfield(L, -2, key);
}

static void set_string(lua_State *L, const char *key, const char *value)
{
    lua_pushstring(L, value);
    lua_setfield(L, -2, key);
}

/* frames() -> the application's frames, innermost first. A frame is identified
 * by its depth, which does not change when the prompt calls functions. */
static int native_frames(lua_State *L)
{
    const struct debugger_site *site = prompt_of(L)->site;
    int depth = depth_of(L), count = 0;
    lua_Debug frame;

    lua_newtable(L);
    for (int level = 0;
         level < LEVELS_MAX && lua_getstack(L, level, &frame) != 0; level++) {
        if (lua_getinfo(L, "Sln", &frame) == 0 ||
            debugger_site_file(site, &frame) == LINE_NO_FILE)
            continue;
        lua_newtable(L);
        set_integer(L, "depth", depth - level);
        set_integer(L, "line", frame.currentline);
        set_string(L, "file", frame.source + 1);
        set_string(L, "name", frame.name);
        lua_rawseti(L, -2, ++count);
    }
    return 1;
}

/* Finds the frame whose depth is argument 1, and pushes its function. */
static void check_frame(lua_State *L, lua_Debug *frame)
{
    if (lua_getstack(L, depth_of(L) - luaL_checkint(L, 1), frame) == 0 ||
        lua_getinfo(L, "f", frame) == 0)
        luaL_error(L, "the frame is not on this coroutine's stack");
}

/* variable(depth, n[, value]) -> name, value. A positive n selects a local and
 * a negative n an upvalue. With a third argument, it assigns the variable. */
static int native_variable(lua_State *L)
{
    int n = luaL_checkint(L, 2);
    bool assigns = lua_gettop(L) >= 3;
    lua_Debug frame;
    const char *name;

    check_frame(L, &frame);
    if (assigns) {
        lua_pushvalue(L, 3);
        (void)(n > 0 ? lua_setlocal(L, &frame, n) : lua_setupvalue(L, -2, -n));
        return 0;
    }
    name = n > 0 ? lua_getlocal(L, &frame, n) : lua_getupvalue(L, -1, -n);
    if (name == NULL)
        return 0;
    lua_pushstring(L, name);
    lua_insert(L, -2);
    return 2;
}

/* globals(depth) -> the environment of the frame's function */
static int native_globals(lua_State *L)
{
    lua_Debug frame;

    check_frame(L, &frame);
    lua_getfenv(L, -1);
    return 1;
}

/* compile(text, environment) -> function, or nil and the error */
static int native_compile(lua_State *L)
{
    size_t len;
    const char *text = luaL_checklstring(L, 1, &len);

    if (luaL_loadbufferx(L, text, len, "=prompt", "t") != 0) {
        lua_pushnil(L);
        lua_insert(L, -2);
        return 2;
    }
    lua_pushvalue(L, 2);
    (void)lua_setfenv(L, -2);
    return 1;
}

static int push_text(lua_State *L, struct text text)
{
    lua_pushlstring(L, text.data, text.len);
    return 1;
}

/* source(file) -> its text, or nil */
static int native_source(lua_State *L)
{
    struct prompt *p = prompt_of(L);
    int file = line_counts_file(p->site->files, p->site->folder,
                                luaL_checkstring(L, 1));
    struct diag ignored;

    buffer_clear(&p->text);
    if (file == LINE_NO_FILE ||
        encoding_read_file(&p->text, p->site->files->paths[file],
                           REQUIRE_SOURCE_LIMIT, &ignored) != STATUS_OK)
        return 0;
    return push_text(L, buffer_text(&p->text));
}

/* set_break(file, line, on) -> whether the file or the breakpoint exists */
static int native_set_break(lua_State *L)
{
    const struct debugger_site *site = prompt_of(L)->site;
    const struct line_place place = {
        line_counts_file(site->files, site->folder, luaL_checkstring(L, 1)),
        DEBUGGER_ANY_FUNCTION, luaL_checkint(L, 2)};
    bool found = place.file != LINE_NO_FILE;

    if (found && lua_toboolean(L, 3))
        debugger_add_break(site->debugger, place);
    else if (found)
        found = debugger_remove_break(site->debugger, place);
    lua_pushboolean(L, found);
    return 1;
}

/* mask(text) -> the text without secrets */
static int native_mask(lua_State *L)
{
    struct prompt *p = prompt_of(L);
    struct text text;

    text.data = luaL_checklstring(L, 1, &text.len);
    return push_text(L, secrets_mask(p->site->secrets, text, &p->text));
}

/* write(text): uses standard error, so that reports such as TAP stay valid */
static int native_write(lua_State *L)
{
    size_t len;
    const char *text = luaL_checklstring(L, 1, &len);

    fflush(stdout);
    fwrite(text, 1, len, stderr);
    fflush(stderr);
    return 0;
}

/* read() -> a line, or nil at the end of the input */
static int native_read(lua_State *L)
{
    struct prompt *p = prompt_of(L);
    int c;

    buffer_clear(&p->text);
    while ((c = getchar()) != EOF && c != '\n')
        buffer_append_char(&p->text, (char)c);
    if (p->site->limits != NULL)
        (void)limits_replace_time(p->site->limits, COMMAND_TIME);
    return c == EOF && p->text.len == 0 ? 0
                                        : push_text(L, buffer_text(&p->text));
}

/* Runs a built-in module with the table at index 1 as its `native`. `require`
 * would fail in a handler that has already failed. */
static void run_module(lua_State *L, const char *name)
{
    const struct lua_file *file = lua_files;

    while (strcmp(file->module, name) != 0)
        file++;
    if (luaL_loadbuffer(L, file->data, file->len, file->chunk) != 0)
        (void)lua_error(L);
    lua_pushstring(L, name);
    lua_pushvalue(L, 1);
    lua_call(L, 2, 1);
}

static int run_prompt(lua_State *L)
{
    static const luaL_Reg natives[] = {
        {"frames", native_frames},   {"variable", native_variable},
        {"globals", native_globals}, {"compile", native_compile},
        {"source", native_source},   {"set_break", native_set_break},
        {"mask", native_mask},       {"write", native_write},
        {"read", native_read},       {NULL, NULL},
    };
    static const char *const modes[] = {"continue", "step", "next",
                                        "finish",   "quit", NULL};
    struct prompt *p = lua_touserdata(L, 1);
    struct debugger *debugger = p->site->debugger;

    lua_newtable(L);
    lua_insert(L, 1);
    luaL_setfuncs(L, natives, 1);
    lua_pushlightuserdata(L, NULL);
    lua_setfield(L, 1, "null");
    run_module(L, "moontide.show");
    lua_setfield(L, 1, "show");
    run_module(L, "moontide.debugger");
    if (p->error != LUA_NOREF)
        lua_rawgeti(L, LUA_REGISTRYINDEX, p->error);
    lua_call(L, p->error != LUA_NOREF, 3);
    if (lua_isnil(L, 2)) /* the stack has no frame of the application */
        return 0;
    debugger->mode = (enum debugger_mode)luaL_checkoption(L, 2, NULL, modes);
    debugger->last = (struct debugger_frame){
        .sandbox = p->site->limits,
        .thread = L,
        .in_coroutine = lua_pushthread(L) == 0,
        .depth = (int)lua_tointeger(L, 3),
        .line = (int)lua_tointeger(L, 4),
    };
    return 0;
}

void debugger_prompt(const struct debugger_site *site, lua_State *L, int error)
{
    struct prompt prompt = {.site = site, .error = LUA_NOREF};
    struct diag diag;
    int64_t left = 0;

    if (error != 0) {
        lua_pushvalue(L, error);
        prompt.error = luaL_ref(L, LUA_REGISTRYINDEX);
    }
    if (site->limits != NULL)
        left = limits_replace_time(site->limits, COMMAND_TIME);
    if (lua_call_foreign(L, run_prompt, &prompt, &diag) != STATUS_OK) {
        fprintf(stderr, "the debugger cannot stop here: %s\n", diag.message);
        site->debugger->mode = DEBUGGER_RUN;
    }
    if (site->limits != NULL)
        (void)limits_replace_time(site->limits, left);
    luaL_unref(L, LUA_REGISTRYINDEX, prompt.error);
    buffer_free(&prompt.text);
}
