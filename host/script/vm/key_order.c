#include "script/vm/key_order.h"

static const char ITERATORS[] =
    "local mode = ...\n"
    "local base_pairs, base_next, type, rawget = pairs, next, type, rawget\n"
    "local sort, floor = table.sort, math.floor\n"
    "local RANK = { number = 1, string = 2, boolean = 3 }\n"
    "local function before(a, b)\n"
    "  local kind, other = type(a), type(b)\n"
    "  if kind ~= other then return RANK[kind] < RANK[other] end\n"
    "  if kind == 'boolean' then return b and not a end\n"
    "  return a < b\n"
    "end\n"
    /* The sorted keys of each table that is being traversed. */
    "local snapshots = setmetatable({}, { __mode = 'k' })\n"
    "local function snapshot(t)\n"
    "  local keys, count, kind, plain = { at = 0 }, 0, nil, true\n"
    "  for key in base_next, t do\n"
    "    if RANK[type(key)] then\n"
    "      count, kind = count + 1, kind or type(key)\n"
    "      keys[count] = key\n"
    "      plain = plain and type(key) == kind and kind ~= 'boolean'\n"
    "    end\n"
    "  end\n"
    "  if plain then sort(keys) else sort(keys, before) end\n"
    "  snapshots[t] = keys\n"
    "  return keys\n"
    "end\n"
    "local function place_of(keys, key)\n"
    "  if keys[keys.at] == key then return keys.at end\n"
    "  local low, high = 0, #keys\n"
    "  while low < high do\n"
    "    local middle = floor((low + high + 1) / 2)\n"
    "    if before(key, keys[middle]) then high = middle - 1\n"
    "    else low = middle end\n"
    "  end\n"
    "  return low\n"
    "end\n"
    /* Tables and other objects have no order, and come last. */
    "local function next_object(t, key)\n"
    "  local value\n"
    "  repeat key, value = base_next(t, key) until not RANK[type(key)]\n"
    "  if key == nil then return nil end\n"
    "  return key, value\n"
    "end\n"
    /* Finds the first key without sorting, so that testing for an empty table
     * is cheap. */
    "local function first(t)\n"
    "  local least\n"
    "  snapshots[t] = nil\n"
    "  for key in base_next, t do\n"
    "    if RANK[type(key)] and (least == nil or before(key, least)) then\n"
    "      least = key\n"
    "    end\n"
    "  end\n"
    "  if least == nil then return next_object(t, nil) end\n"
    "  return least, rawget(t, least)\n"
    "end\n"
    "local function sorted_next(t, key)\n"
    "  if key == nil then return first(t) end\n"
    "  if not RANK[type(key)] then return next_object(t, key) end\n"
    "  local keys = snapshots[t] or snapshot(t)\n"
    "  for at = place_of(keys, key) + 1, #keys do\n"
    "    local value = rawget(t, keys[at])\n"
    "    if value ~= nil then\n"
    "      keys.at = at\n"
    "      return keys[at], value\n"
    "    end\n"
    "  end\n"
    "  snapshots[t] = nil\n"
    "  return next_object(t, nil)\n"
    "end\n"
    "function next(t, key)\n"
    "  if mode[1] and type(t) == 'table' then return sorted_next(t, key) end\n"
    "  return base_next(t, key)\n"
    "end\n"
    "function pairs(t)\n"
    "  if not mode[1] or type(t) ~= 'table' then return base_pairs(t) end\n"
    "  local step, state, start = base_pairs(t)\n"
    "  return step == base_next and sorted_next or step, state, start\n"
    "end\n";

void key_order_install(lua_State *L)
{
    struct script_state *state = script_state_of(L);

    if (luaL_loadbufferx(L, ITERATORS, sizeof(ITERATORS) - 1, "=pairs", "t") !=
        0)
        (void)lua_error(L);
    lua_createtable(L, 1, 0);
    lua_pushboolean(L, 1);
    lua_rawseti(L, -2, 1);
    lua_pushvalue(L, -1);
    state->key_order_ref = luaL_ref(L, LUA_REGISTRYINDEX);
    state->keys_sorted = true;
    lua_call(L, 1, 0);
}

void key_order_set(struct script_state *state, bool sorted)
{
    if (state->key_order_ref == 0 || state->keys_sorted == sorted)
        return;
    state->keys_sorted = sorted;
    lua_rawgeti(state->L, LUA_REGISTRYINDEX, state->key_order_ref);
    lua_pushboolean(state->L, sorted);
    lua_rawseti(state->L, -2, 1);
    lua_pop(state->L, 1);
}
