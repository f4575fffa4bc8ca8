#include "script/value/json_tags.h"

#include "base/system.h"
#include "script/vm/lua_call.h"

/* C stack space reserved for the innermost value, an error message and a signal
 * handler. */
#define STACK_RESERVE ((uintptr_t)32 * 1024)

/* The addresses of these variables are registry keys. */
static const char TAGS_KEY, ARRAY_KEY, OBJECT_KEY;

static int free_tags(lua_State *L)
{
    struct json_tags *tags = lua_touserdata(L, 1);

    buffer_free(&tags->scratch);
    table_set_free(&tags->seen);
    return 0;
}

/* Sets __metatable, so that scripts cannot get the shared metatable and change
 * it. */
static const void *make_metatable(lua_State *L, const char *key,
                                  const char *name)
{
    const void *address;

    lua_pushlightuserdata(L, (void *)key);
    lua_createtable(L, 0, 1);
    lua_pushstring(L, name);
    lua_setfield(L, -2, "__metatable");
    address = lua_topointer(L, -1);
    lua_rawset(L, LUA_REGISTRYINDEX);
    return address;
}

void json_tags_register(lua_State *L)
{
    struct json_tags *tags;

    lua_pushlightuserdata(L, (void *)&TAGS_KEY);
    tags = lua_newuserdata(L, sizeof(*tags));
    *tags = (struct json_tags){.scratch = BUFFER_EMPTY};
    lua_createtable(L, 0, 1);
    lua_pushcfunction(L, free_tags);
    lua_setfield(L, -2, "__gc");
    lua_setmetatable(L, -2);
    lua_rawset(L, LUA_REGISTRYINDEX);
    tags->array = make_metatable(L, &ARRAY_KEY, "moontide.array");
    tags->object = make_metatable(L, &OBJECT_KEY, "moontide.object");
}

struct json_tags *json_tags_get(lua_State *L)
{
    struct json_tags *tags;

    lua_pushlightuserdata(L, (void *)&TAGS_KEY);
    lua_rawget(L, LUA_REGISTRYINDEX);
    tags = lua_touserdata(L, -1);
    lua_pop(L, 1);
    return tags;
}

bool json_tags_is_list(lua_State *L, int index)
{
    const struct json_tags *tags = json_tags_get(L);
    const void *tag = NULL;
    bool list;

    lua_pushvalue(L, index);
    if (lua_getmetatable(L, -1) != 0) {
        tag = lua_topointer(L, -1);
        lua_pop(L, 1);
    }
    lua_rawgeti(L, -1, 1);
    list = tag == tags->array || (tag != tags->object && !lua_isnil(L, -1));
    lua_pop(L, 2);
    return list;
}

void json_tags_push_array(lua_State *L)
{
    lua_pushlightuserdata(L, (void *)&ARRAY_KEY);
    lua_rawget(L, LUA_REGISTRYINDEX);
}

void json_tags_push_object(lua_State *L)
{
    lua_pushlightuserdata(L, (void *)&OBJECT_KEY);
    lua_rawget(L, LUA_REGISTRYINDEX);
}

#define TAG_VALUES 1000

/* Tags the table on top of the stack as an array if it is an untagged list. */
static void tag_list(lua_State *L)
{
    if (lua_getmetatable(L, -1) != 0) {
        lua_pop(L, 1);
    } else if (lua_objlen(L, -1) > 0) {
        json_tags_push_array(L);
        lua_setmetatable(L, -2);
    }
}

/* The Lua stack is the queue of a breadth-first walk. */
void json_tags_tag_lists(lua_State *L, int index)
{
    const int top = lua_gettop(L);
    int left = TAG_VALUES;

    if (!lua_istable(L, index) || !lua_checkstack(L, 4))
        return;
    lua_pushvalue(L, index);
    tag_list(L);
    for (int table = top + 1; left > 0 && table <= lua_gettop(L); table++) {
        lua_pushnil(L);
        while (left-- > 0 && lua_next(L, table) != 0) {
            if (lua_istable(L, -1) && lua_checkstack(L, 4)) {
                tag_list(L);
                lua_insert(L, -2);
            } else {
                lua_pop(L, 1);
            }
        }
    }
    lua_settop(L, top);
}

static int next_after_first(lua_State *L)
{
    lua_pushinteger(L, 1);
    (void)lua_next(L, 1);
    return 0;
}

/* Lua lets a traversal continue from a key that was set to nil, but raises an
 * error for a key that the table never had. */
bool json_tags_was_list(lua_State *L, int index)
{
    return lua_call_succeeds(L, next_after_first, index);
}

bool json_tags_stack_is_full(lua_State *L)
{
    struct json_tags *tags = json_tags_get(L);

    if (tags->stack_floor == 0)
        tags->stack_floor = system_stack_end() + STACK_RESERVE;
    return (uintptr_t)__builtin_frame_address(0) < tags->stack_floor;
}
