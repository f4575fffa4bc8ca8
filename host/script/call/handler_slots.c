#include "script/call/handler_slots.h"

#include "script/value/json_codec.h"
#include "script/vm/lua_call.h"

struct copy {
    const struct handler_code *from, *to;
    bool aggregates;
    int slot;
    bool saga; /* the slot holds a saga object around the state */
    struct buffer json;
};

static void push_slots(const struct copy *copy, const struct handler_code *code)
{
    lua_rawgeti(code->L, LUA_REGISTRYINDEX,
                copy->aggregates ? code->aggregate_slots : code->slots);
}

static int write_slot(lua_State *L)
{
    const struct copy *copy = lua_touserdata(L, 1);
    struct diag diag;

    push_slots(copy, copy->to);
    if (copy->saga)
        lua_newtable(L);
    if (json_codec_decode(L, buffer_text(&copy->json), "state", &diag) !=
        STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    if (copy->saga) {
        lua_setfield(L, -2, "state");
        lua_rawgeti(L, LUA_REGISTRYINDEX, copy->to->saga_metatable);
        lua_setmetatable(L, -2);
    }
    lua_rawseti(L, 2, copy->slot);
    return 0;
}

static int read_slots(lua_State *L)
{
    enum { SLOTS = 2, SAGA_METATABLE, KEY, VALUE };
    struct copy *copy = lua_touserdata(L, 1);
    struct lua_failure failure;
    struct diag diag;

    push_slots(copy, copy->from);
    lua_rawgeti(L, LUA_REGISTRYINDEX, copy->from->saga_metatable);
    for (lua_pushnil(L); lua_next(L, SLOTS) != 0; lua_settop(L, KEY)) {
        copy->slot = (int)lua_tointeger(L, KEY);
        copy->saga = lua_getmetatable(L, VALUE) != 0 &&
                     lua_rawequal(L, -1, SAGA_METATABLE) != 0;
        if (copy->saga) {
            lua_pushliteral(L, "state");
            lua_rawget(L, VALUE);
            lua_replace(L, VALUE);
        }
        buffer_clear(&copy->json);
        if (json_codec_encode_tree(L, VALUE, "state", &copy->json, &diag) !=
                STATUS_OK ||
            lua_call_setup(copy->to->state, write_slot, copy, &failure) !=
                LUA_CALL_OK)
            return luaL_error(L, "the state cannot be copied");
    }
    return 0;
}

bool handler_slots_copy(const struct handler_code *from,
                        const struct handler_code *to)
{
    struct limits *limits = &from->state->limits;
    struct copy copy = {.from = from, .to = to};
    size_t memory = limits->memory;
    struct lua_failure failure;
    bool copied;

    /* The old Lua state may be at its memory limit, and sorting keys allocates,
     * so raise the limit during the copy. */
    limits->memory = 2 * memory;
    copied = lua_call_setup(from->state, read_slots, &copy, &failure) ==
             LUA_CALL_OK;
    copy.aggregates = true;
    copied = copied && lua_call_setup(from->state, read_slots, &copy,
                                      &failure) == LUA_CALL_OK;
    limits->memory = memory > limits->used ? memory : limits->used;
    buffer_free(&copy.json);
    return copied;
}

void handler_slots_drop(lua_State *L, int slots, size_t slot)
{
    lua_rawgeti(L, LUA_REGISTRYINDEX, slots);
    lua_rawgeti(L, -1, (int)slot + 1);
    if (!lua_isnil(L, -1)) { /* setting an absent key could allocate */
        lua_pushnil(L);
        lua_rawseti(L, -3, (int)slot + 1);
    }
    lua_pop(L, 2);
}
