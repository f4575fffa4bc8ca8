#include "script/vm/cjson.h"

#include "script/vm/limits.h"
#include "script/vm/lock.h"
#include "script/vm/state.h"

#include <lauxlib.h>
#include <string.h>

#define HERE_CPATH "./?.so;"

/* The indexes in package.loaders of the loader of C libraries, and of the one
 * that finds a submodule in its parent's library. */
enum { LOADER_OF_C = 3, LOADER_OF_PART };

/* The library refuses deeper tables, which includes those with a cycle. */
#define DEPTH_MAX 1000

#define TABLES_PER_CHECK 1024

/* A tail call keeps the script's line in the library's errors. */
static const char ADAPT[] =
    "local module, fill = ...\n"
    "local function adapt(instance)\n"
    "  local encode, new = instance.encode, "
    "instance.new\n"
    "  function instance.encode(...)\n"
    "    fill((...))\n"
    "    return encode(...)\n"
    "  end\n"
    "  function instance.new() return adapt(new()) end\n"
    "  return instance\n"
    "end\n"
    "return adapt(module)\n";

bool cjson_is_module(const char *name)
{
    return strcmp(name, "cjson") == 0 || strcmp(name, "cjson.safe") == 0;
}

/* Fills the events in the table on top of the stack. Returns false at a table
 * that is too deep. */
/* NOLINTNEXTLINE(misc-no-recursion): at most DEPTH_MAX levels */
static bool fill_table(lua_State *L, int depth, size_t *tables)
{
    const int table = lua_gettop(L);

    if (depth > DEPTH_MAX || lua_checkstack(L, 4) == 0)
        return false;
    if (++*tables % TABLES_PER_CHECK == 0)
        limits_check(L);
    if (luaL_getmetafield(L, table, "__metatable") != 0 &&
        lua_type(L, -1) == LUA_TSTRING &&
        strcmp(lua_tostring(L, -1), "moontide.event") == 0)
        (void)luaL_callmeta(L, table, "__fill");
    lua_settop(L, table);
    for (lua_pushnil(L); lua_next(L, table) != 0; lua_pop(L, 1))
        if (lua_istable(L, -1) && !fill_table(L, depth + 1, tables))
            return false;
    return true;
}

/* fill(value) */
static int fill(lua_State *L)
{
    size_t tables = 0;

    lua_settop(L, 1);
    if (lua_istable(L, 1))
        (void)fill_table(L, 1, &tables);
    return 0;
}

static void push_library(lua_State *L, const char *name)
{
    const char *cpath;

    lua_rawgeti(L, LUA_REGISTRYINDEX, script_state_of(L)->hidden_ref);
    lua_getfield(L, -1, "package");
    lua_getfield(L, -1, "cpath");
    cpath = lua_tostring(L, -1);
    if (cpath != NULL && strncmp(cpath, HERE_CPATH, strlen(HERE_CPATH)) == 0) {
        /* never load a library from the working directory */
        lua_pushstring(L, cpath + strlen(HERE_CPATH));
        lua_setfield(L, -3, "cpath");
    }
    lua_pop(L, 1);
    lua_getfield(L, -1, "loaders");
    lua_rawgeti(L, -1,
                strchr(name, '.') != NULL ? LOADER_OF_PART : LOADER_OF_C);
    lua_pushstring(L, name);
    lua_call(L, 1, 1);
    if (!lua_isfunction(L, -1))
        luaL_error(L,
                   "require \"%s\": it is not installed; install the"
                   " package lua-cjson",
                   name);
    lua_pushstring(L, name);
    lua_call(L, 1, 1);
}

void cjson_push(lua_State *L, const char *name)
{
    push_library(L, name);
    if (luaL_loadbufferx(L, ADAPT, sizeof(ADAPT) - 1, "=cjson", "t") != 0)
        (void)lua_error(L);
    lua_insert(L, -2);
    lua_pushcfunction(L, fill);
    lua_call(L, 2, 1);
    lock_library(L, name);
}
