#include "script/vm/guarded.h"

#include "script/vm/lock.h"
#include "script/vm/lua_call.h"
#include "script/vm/pending_table.h"
#include "script/vm/probe.h"
#include "script/vm/require.h"

#include <math.h>
#include <string.h>

#define REP_MAX (INT32_MAX / 2) /* longest result of string.rep, in bytes */

int guarded_rawget(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_checkany(L, 2);
    lua_settop(L, 2);
    pending_table_complete(L, 1);
    if (lock_push_real(L, 1))
        lua_replace(L, 1);
    lua_rawget(L, 1);
    return 1;
}

int guarded_rawset(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_checkany(L, 2);
    luaL_checkany(L, 3);
    lua_settop(L, 3);
    pending_table_complete(L, 1);
    if (lock_push_real(L, 1))
        return luaL_error(L, "rawset: this table is read-only");
    lua_rawset(L, 1);
    return 1;
}

static int mask(lua_State *L)
{
    struct buffer masked = BUFFER_EMPTY;
    char line[DIAG_MESSAGE_SIZE];
    struct text text;

    text.data = luaL_checklstring(L, 1, &text.len);
    text = secrets_mask(script_state_of(L)->inputs.secrets, text, &masked);
    text.len = text.len < sizeof(line) ? text.len : sizeof(line);
    memcpy(line, text.data, text.len);
    buffer_free(&masked);
    lua_pushlstring(L, line, text.len);
    return 1;
}

/* Secrets are masked first, because an escaped one would not be found. */
static int show(lua_State *L)
{
    lua_pushcfunction(L, require_module);
    lua_pushliteral(L, "moontide.show");
    lua_call(L, 1, 1);
    lua_pushvalue(L, 1);
    lua_pushcfunction(L, mask);
    lua_call(L, 2, 1);
    return 1;
}

/* print(...): writes one log line with the caller's location. */
int guarded_print(lua_State *L)
{
    const struct script_state *state = script_state_of(L);
    struct script_probe *probe = probe_here(state->inputs.probe);
    char where[LIMITS_TEXT_SIZE];
    char line[DIAG_MESSAGE_SIZE];
    int count = lua_gettop(L);
    luaL_Buffer buffer;
    struct text text;

    limits_check_stack(L);
    lua_getfield(L, lua_upvalueindex(1), "tostring");
    luaL_buffinit(L, &buffer);
    for (int i = 1; i <= count; i++) {
        if (lua_istable(L, i))
            lua_pushcfunction(L, show);
        else
            lua_pushvalue(L, count + 1);
        lua_pushvalue(L, i);
        lua_call(L, 1, 1);
        if (lua_tostring(L, -1) == NULL)
            return luaL_error(L, "'tostring' must return a string to 'print'");
        if (i > 1) {
            lua_pushliteral(L, "\t");
            lua_insert(L, -2);
            lua_concat(L, 2);
        }
        luaL_addvalue(&buffer);
    }
    luaL_pushresult(&buffer);
    text.data = lua_tolstring(L, -1, &text.len);
    if (state->log == NULL)
        return 0;
    lua_call_where(L, where);
    script_inputs_clean(&state->inputs, text, line, sizeof(line));
    if (probe != NULL)
        probe->printed(probe, where, line);
    log_write(state->log, LOG_INFO, &(struct log_about){.every = true},
              "%s: %s", where, line);
    return 0;
}

static uint64_t rotate(uint64_t x, int by)
{
    return (x << by) | (x >> (64 - by));
}

/* xoshiro256**, as a double in [0, 1). */
static double random_next(uint64_t s[4])
{
    uint64_t result = rotate(s[1] * 5, 7) * 9;
    uint64_t t = s[1] << 17;

    s[2] ^= s[0];
    s[3] ^= s[1];
    s[1] ^= s[2];
    s[0] ^= s[3];
    s[2] ^= t;
    s[3] = rotate(s[3], 45);
    return (double)(result >> 11) * 0x1p-53;
}

int guarded_random(lua_State *L)
{
    double r = random_next(script_state_of(L)->random);
    lua_Number low = 1;
    lua_Number high;

    if (lua_gettop(L) == 0) {
        lua_pushnumber(L, r);
        return 1;
    }
    if (lua_gettop(L) == 1) {
        high = luaL_checknumber(L, 1);
        luaL_argcheck(L, low <= high, 1, "interval is empty");
    } else {
        low = luaL_checknumber(L, 1);
        high = luaL_checknumber(L, 2);
        luaL_argcheck(L, low <= high, 2, "interval is empty");
    }
    lua_pushnumber(L, floor(r * (high - low + 1)) + low);
    return 1;
}

int guarded_randomseed(lua_State *L)
{
    return luaL_error(L, "math.randomseed: the host seeds math.random from the "
                         "message, so that a replay gives the same numbers");
}

/* Limits the length of the result. For a huge result, the original string.rep
 * returns "" or exhausts memory. */
int guarded_rep(lua_State *L)
{
    size_t len;
    size_t separator = 0;
    double total;
    lua_Number count;

    (void)luaL_checklstring(L, 1, &len);
    count = luaL_checknumber(L, 2);
    (void)luaL_optlstring(L, 3, "", &separator);
    total = count * (double)(len + separator);
    if (len + separator == 0 || !(count > 0)) {
        lua_pushliteral(L, "");
        return 1;
    }
    if (total > (double)script_state_of(L)->limits.memory || total > REP_MAX)
        return luaL_error(L, "string.rep: the result would have %f bytes",
                          total);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_insert(L, 1);
    lua_call(L, lua_gettop(L) - 1, 1);
    return 1;
}

/* Checks the limits first, because a sort can outlast thousands of instructions
 * and its comparison function may sort recursively. */
int guarded_sort(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    if (!lua_isnoneornil(L, 2))
        luaL_checktype(L, 2, LUA_TFUNCTION);
    lua_settop(L, 2);
    limits_check(L);
    limits_check_stack(L);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_insert(L, 1);
    lua_call(L, 2, 0);
    return 0;
}

/* No hook can run while the Lua stack is full, so a script that keeps catching
 * a stack overflow would never time out. pcall therefore checks the limits
 * too. */
static int check_limits(lua_State *L)
{
    limits_check(L);
    limits_check_stack(L);
    return 0;
}

/* A message handler would run without hooks when the hook itself raises, so
 * this xpcall calls the handler after unwinding. */
static const char PROTECTED_CALLS[] =
    "local base_pcall, check_limits = ...\n"
    "local function pcall(...)\n"
    "  check_limits()\n"
    "  return base_pcall(...)\n"
    "end\n"
    "local function finish(handler, ok, ...)\n"
    "  if ok then return true, ... end\n"
    "  local _, result = pcall(handler, (...))\n"
    "  return false, result\n"
    "end\n"
    "local function xpcall(f, handler, ...)\n"
    "  return finish(handler, pcall(f, ...))\n"
    "end\n"
    "return pcall, xpcall\n";

void guarded_push_calls(lua_State *L, int hidden)
{
    if (luaL_loadbufferx(L, PROTECTED_CALLS, sizeof(PROTECTED_CALLS) - 1,
                         "=pcall", "t") != 0)
        (void)lua_error(L);
    lua_getfield(L, hidden, "pcall");
    lua_pushcfunction(L, check_limits);
    lua_call(L, 2, 2);
}

/* Lua's tostring prints only 14 digits, so different ids could give the same
 * text. */
static const char EXACT_TOSTRING[] =
    "local base, type, format = tostring, type, string.format\n"
    "return function(...)\n"
    "  local n = ...\n"
    "  if type(n) == 'number' and (n >= 1e14 or n <= -1e14)\n"
    "      and n > -1e21 and n < 1e21 and n % 1 == 0 then\n"
    "    return format('%.0f', n)\n"
    "  end\n"
    "  return base(...)\n"
    "end\n";

void guarded_replace_tostring(lua_State *L)
{
    if (luaL_loadbufferx(L, EXACT_TOSTRING, sizeof(EXACT_TOSTRING) - 1,
                         "=tostring", "t") != 0)
        (void)lua_error(L);
    lua_call(L, 0, 1);
    lua_setglobal(L, "tostring");
}

/* A nil for a big number would turn `tonumber(x) or 0` into a wrong result.
 * Calling the number raises its error; the tail call keeps the script's line.
 */
static const char CHECKED_TONUMBER[] =
    "local base, type, getmetatable = tonumber, type, getmetatable\n"
    "return function(...)\n"
    "  local n = ...\n"
    "  if type(n) == 'userdata'\n"
    "      and getmetatable(n) == 'moontide.big_number' then\n"
    "    return n()\n"
    "  end\n"
    "  return base(...)\n"
    "end\n";

void guarded_replace_tonumber(lua_State *L)
{
    if (luaL_loadbufferx(L, CHECKED_TONUMBER, sizeof(CHECKED_TONUMBER) - 1,
                         "=tonumber", "t") != 0)
        (void)lua_error(L);
    lua_call(L, 0, 1);
    lua_setglobal(L, "tonumber");
}

/* fill(t, key). In the middle of a traversal, a handler's event must not get
 * its removed fields back. */
static int fill_fields(lua_State *L)
{
    if (!pending_table_complete(L, 1) && lua_isnoneornil(L, 2))
        (void)luaL_callmeta(L, 1, "__fill");
    return 0;
}

/* An event creates its fields on first access, so a traversal must create the
 * rest. */
static const char FILLING_ITERATORS[] =
    "local fill, base_pairs, base_next = ..., pairs, next\n"
    "local getmetatable = getmetatable\n"
    "function pairs(t)\n"
    "  if getmetatable(t) == 'moontide.event' then fill(t) end\n"
    "  return base_pairs(t)\n"
    "end\n"
    "function next(t, key)\n"
    "  if getmetatable(t) == 'moontide.event' then fill(t, key) end\n"
    "  return base_next(t, key)\n"
    "end\n";

void guarded_replace_iterators(lua_State *L)
{
    if (luaL_loadbufferx(L, FILLING_ITERATORS, sizeof(FILLING_ITERATORS) - 1,
                         "=pairs", "t") != 0)
        (void)lua_error(L);
    lua_pushcfunction(L, fill_fields);
    lua_call(L, 1, 0);
}

static int visible_metatable(lua_State *L)
{
    luaL_checkany(L, 1);
    if (lua_getmetatable(L, 1) == 0 ||
        lua_rawequal(L, -1, lua_upvalueindex(1)) != 0)
        lua_pushnil(L);
    else
        (void)luaL_getmetafield(L, 1, "__metatable");
    return 1;
}

void guarded_hide_metatable(lua_State *L)
{
    (void)luaL_newmetatable(L, GUARDED_HIDDEN);
    lua_pushcclosure(L, visible_metatable, 1);
    lua_setglobal(L, "getmetatable");
}
