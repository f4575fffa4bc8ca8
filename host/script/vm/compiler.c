#include "script/vm/compiler.h"

#include <lauxlib.h>
#include <luajit.h>
#include <lualib.h>

/*
 * These replacements avoid two compiler faults that no optimization flag
 * avoids.
 *
 * A `pairs` loop around another loop can end early (LuaJIT issue 827), or never
 * end. LuaJIT specializes a loop only if its iterator is the built-in `next`,
 * the upvalue of `pairs`.
 *
 * Compiled math.min and math.max may swap their operands, which changes the
 * result for NaN and for zeros of different signs.
 */
static const char REPLACEMENTS[] =
    "local base_next, type, select = next, type, select\n"
    "function next(...) return base_next(...) end\n"
    "local function extreme(base, least)\n"
    "  local function choose(...)\n"
    "    local a, b = ...\n"
    "    if type(a) ~= 'number' or type(b) ~= 'number' then\n"
    "      return base(...)\n"
    "    end\n"
    "    if not (least and a < b or not least and a > b) then a = b end\n"
    "    local count = select('#', ...)\n"
    "    if count == 2 then return a end\n"
    "    if count > 8 then return base(...) end\n"
    "    return choose(a, select(3, ...))\n"
    "  end\n"
    "  return choose\n"
    "end\n"
    "math.min, math.max = extreme(math.min, true), extreme(math.max, false)\n"
    "return pairs, next\n";

void compiler_replace_functions(lua_State *L)
{
    if (luaL_loadbufferx(L, REPLACEMENTS, sizeof(REPLACEMENTS) - 1, "=compiler",
                         "t") != 0)
        (void)lua_error(L);
    lua_call(L, 0, 2);
    if (lua_setupvalue(L, -2, 1) == NULL)
        luaL_error(L, "jit = true does not work with this build of LuaJIT");
    lua_pop(L, 1);
}

/*
 * Level 1 keeps constant folding, CSE and dead-code elimination. The higher
 * levels have had these faults (LuaJIT issue numbers):
 *
 * fuse   loads move across table.clear and new keys (1117)
 * fwd    stale lengths and values of tables (843, 980, 994)
 * sink   tables are restored with old values (1052, 1128)
 * abc    bounds checks are missing from loops (1194)
 */
void compiler_restrict(lua_State *L)
{
    lua_getfield(L, LUA_REGISTRYINDEX, "_LOADED");
    lua_getfield(L, -1, "jit.opt");
    if (lua_istable(L, -1)) { /* absent on platforms without a compiler */
        lua_getfield(L, -1, "start");
        lua_pushinteger(L, 1);
        lua_call(L, 1, 0);
    }
    lua_pop(L, 2);
}

void compiler_stop(lua_State *L)
{
    (void)luaJIT_setmode(L, 0, LUAJIT_MODE_ENGINE | LUAJIT_MODE_OFF);
    (void)luaJIT_setmode(L, 0, LUAJIT_MODE_ENGINE | LUAJIT_MODE_FLUSH);
}

void compiler_open_interpreted(lua_State *L)
{
    luaL_openlibs(L);
    compiler_stop(L);
}
