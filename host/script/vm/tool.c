#include "script/vm/tool.h"

#include "base/json.h"
#include "script/vm/compiler.h"
#include "script/vm/guarded.h"
#include "script/vm/lua_call.h"
#include "script/vm/lua_files.h"

#include <lauxlib.h>

struct tool {
    lua_CFunction body;
    void *arg;
};

/* Compiles a module only when it is required, so that a start is quick. */
static int load_module(lua_State *L)
{
    const struct lua_file
        *file = &lua_files[lua_tointeger(L, lua_upvalueindex(1))];

    if (luaL_loadbuffer(L, file->data, file->len, file->chunk) != 0)
        return lua_error(L);
    lua_insert(L, 1);
    lua_call(L, lua_gettop(L) - 1, LUA_MULTRET);
    return lua_gettop(L);
}

static int start(lua_State *L)
{
    const struct tool *tool = lua_touserdata(L, 1);

    compiler_open_interpreted(L);
    guarded_replace_tostring(L);
    guarded_replace_tonumber(L);
    lua_getglobal(L, "package");
    lua_getfield(L, -1, "preload");
    for (size_t i = 0; i < lua_files_count; i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, load_module, 1);
        lua_setfield(L, -2, lua_files[i].module);
    }
    lua_pushcfunction(L, tool->body);
    lua_pushlightuserdata(L, tool->arg);
    lua_call(L, 1, 0);
    return 0;
}

enum status tool_run(lua_CFunction body, void *arg, struct diag *diag)
{
    lua_State *L = luaL_newstate();
    enum status status;

    if (L == NULL)
        return diag_set(diag, STATUS_FAILED, "no memory for a Lua state");
    status = lua_call_foreign(L, start, &(struct tool){body, arg}, diag);
    lua_close(L);
    return status;
}

void tool_require(lua_State *L, const char *module)
{
    lua_getglobal(L, "require");
    lua_pushstring(L, module);
    lua_call(L, 1, 1);
}

static void push_text(lua_State *L, struct text text)
{
    lua_pushlstring(L, text.data, text.len);
}

static void push_value(lua_State *L, int documents, struct buffer *scratch,
                       struct json_value value)
{
    struct json_members members = json_members_of(value);
    struct text key;
    int64_t number;

    luaL_checkstack(L, 4, NULL);
    if (value.kind == JSON_OBJECT) {
        lua_newtable(L);
        for (int i = 1; json_members_next(&members, scratch, &key, &value);
             i++) {
            bool is_document;

            push_text(L, key);
            lua_pushvalue(L, -1);
            lua_rawseti(L, -3, i);
            lua_pushvalue(L, -1);
            lua_rawget(L, documents);
            is_document = lua_toboolean(L, -1) != 0 && value.kind != JSON_NULL;
            lua_pop(L, 1);
            if (is_document)
                push_text(L, value.raw);
            else
                push_value(L, documents, scratch, value);
            lua_rawset(L, -3);
        }
    } else if (value.kind == JSON_ARRAY) {
        lua_newtable(L);
        for (int i = 1; json_items_next(&members, &value); i++) {
            push_value(L, documents, scratch, value);
            lua_rawseti(L, -2, i);
        }
    } else if (value.kind == JSON_STRING) {
        buffer_clear(scratch);
        json_decode_string(value, scratch);
        push_text(L, buffer_text(scratch));
    } else if (value.kind == JSON_NULL) {
        lua_pushnil(L);
    } else if (value.kind != JSON_NUMBER) {
        lua_pushboolean(L, value.kind == JSON_TRUE);
    } else if (json_decode_int64(value, &number) &&
               number <= INT64_C(1) << 53 && number >= -(INT64_C(1) << 53)) {
        lua_pushnumber(L, (double)number);
    } else {
        push_text(L, value.raw);
    }
}

void tool_push_json(lua_State *L, struct text json, int documents,
                    struct buffer *scratch)
{
    push_value(L, documents, scratch, json_first(json));
}
