#include "script/vm/installed.h"

#include "script/vm/lua_call.h"

#include <lualib.h>
#include <string.h>

/* Chunks and C modules take their globals from the thread that loads them.
 * Upvalues: Lua's require and the original globals. */
static int require_unrestricted(lua_State *L)
{
    struct lua_failure failure;
    enum lua_outcome outcome;

    lua_settop(L, 1);
    lua_pushvalue(L, LUA_GLOBALSINDEX);
    lua_pushvalue(L, lua_upvalueindex(2));
    lua_replace(L, LUA_GLOBALSINDEX);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_pushvalue(L, 1);
    outcome = lua_call_protected(L, 1, 1, &failure);
    lua_pushvalue(L, 2);
    lua_replace(L, LUA_GLOBALSINDEX);
    return outcome == LUA_CALL_OK ? 1 : lua_call_raise_failure(L, &failure);
}

/* The working folder must not decide which library is loaded. */
static const char PREPARE[] =
    "local G, sandbox, open_ffi = ...\n"
    "for _, key in ipairs { 'path', 'cpath' } do\n"
    "  package[key] = (';' .. package[key]):gsub(';[^/;][^;]*', '')\n"
    "end\n"
    "package.preload.ffi = open_ffi\n"
    "G.print, G.pcall, G.xpcall =\n"
    "  sandbox.print, sandbox.pcall, sandbox.xpcall\n"
    /* Penlight needs the string metatable, which scripts cannot get. */
    "local get, strings = getmetatable, debug.getmetatable ''\n"
    "function G.getmetatable(value)\n"
    "  return type(value) == 'string' and strings or get(value)\n"
    "end\n"
    "math.random = sandbox.math.random\n";

void installed_open(lua_State *L, int hidden, int globals)
{
    static const luaL_Reg libraries[] = {
        {"os", luaopen_os},
        {"io", luaopen_io},
        {"debug", luaopen_debug},
        {"jit", luaopen_jit},
    };
    char **modules = script_state_of(L)->inputs.modules;

    if (modules == NULL || modules[0] == NULL)
        return;
    for (size_t i = 0; i < sizeof(libraries) / sizeof(libraries[0]); i++) {
        lua_getfield(L, hidden, libraries[i].name);
        if (lua_isnil(L, -1)) {
            lua_pushcfunction(L, libraries[i].func);
            lua_pushstring(L, libraries[i].name);
            lua_call(L, 1, 0);
        }
        lua_pop(L, 1);
    }
    if (luaL_loadbufferx(L, PREPARE, sizeof(PREPARE) - 1, "=modules", "t") != 0)
        (void)lua_error(L);
    lua_pushvalue(L, hidden);
    lua_pushvalue(L, globals);
    lua_pushcfunction(L, luaopen_ffi);
    lua_call(L, 3, 0);
    lua_getfield(L, hidden, "require");
    lua_pushvalue(L, hidden);
    lua_pushcclosure(L, require_unrestricted, 2);
    lua_setfield(L, hidden, "require");
}

bool installed_allows(const struct script_state *state, const char *name)
{
    for (char **module = state->inputs.modules;
         module != NULL && *module != NULL; module++) {
        size_t len = strlen(*module);

        if (strncmp(name, *module, len) == 0 &&
            (name[len] == '\0' || name[len] == '.'))
            return true;
    }
    return false;
}

bool installed_exists(lua_State *L, const char *name)
{
    const int top = lua_gettop(L);
    bool found = false;

    luaL_checkstack(L, 6, NULL);
    lua_rawgeti(L, LUA_REGISTRYINDEX, script_state_of(L)->hidden_ref);
    lua_getfield(L, -1, "package");

    for (int i = 0; !found && i < 2; i++) {
        lua_getfield(L, top + 2, "searchpath");
        lua_pushstring(L, name);
        lua_getfield(L, top + 2, i == 0 ? "path" : "cpath");
        lua_call(L, 2, 1);
        found = !lua_isnil(L, -1);
    }
    lua_settop(L, top);
    return found;
}

const char *installed_hint(lua_State *L, const char *name)
{
    lua_pushliteral(L, "to use an installed library, add modules = { \"");
    lua_pushlstring(L, name, strcspn(name, "."));
    lua_pushliteral(L, "\" } to moontide.conf.lua");
    lua_concat(L, 3);
    return lua_tostring(L, -1);
}

void installed_push(lua_State *L, const char *name)
{
    const struct script_state *state = script_state_of(L);
    struct lua_failure failure;

    lua_rawgeti(L, LUA_REGISTRYINDEX, state->hidden_ref);
    lua_getfield(L, -1, "require");
    lua_pushstring(L, name);
    if (lua_call_protected(L, 1, 1, &failure) == LUA_CALL_OK)
        return;
    if (failure.outcome == LUA_CALL_ERROR && !installed_allows(state, name))
        luaL_error(L, "require \"%s\" failed (%s): %s", name,
                   installed_hint(L, name), failure.message);
    if (failure.outcome == LUA_CALL_ERROR &&
        strstr(failure.message, "' not found:") != NULL)
        luaL_error(L,
                   "require \"%s\": install the missing module for Lua 5.1 "
                   "with apt or LuaRocks: %s",
                   name, failure.message);
    (void)lua_call_raise_failure(L, &failure);
}
