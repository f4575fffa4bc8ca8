#include "front/kit/test_mock.h"

#include "script/vm/lua_call.h"

/* Keys in the registry. */
#define SERVER "moontide.mock.server"
#define THREAD "moontide.mock.thread"
#define REPLY  "moontide.mock.reply"

int test_mock_serve(lua_State *L)
{
    lua_settop(L, 1);
    lua_setfield(L, LUA_REGISTRYINDEX, SERVER);
    lua_getfield(L, LUA_REGISTRYINDEX, THREAD);
    if (lua_isnil(L, -1)) {
        /* Use a separate Lua thread, because a host may outlive the coroutine
         * that opened it. */
        lua_newthread(L);
        lua_setfield(L, LUA_REGISTRYINDEX, THREAD);
    }
    return 0;
}

static int exchange(lua_State *L)
{
    struct text *text = lua_touserdata(L, 1);

    lua_getfield(L, LUA_REGISTRYINDEX, SERVER);
    lua_pushlstring(L, text->data, text->len);
    lua_call(L, 1, 1);
    text->data = lua_tolstring(L, -1, &text->len);
    lua_setfield(L, LUA_REGISTRYINDEX, REPLY);
    return 0;
}

static struct text ask(void *thread, struct text text)
{
    struct diag diag;

    return lua_call_foreign(thread, exchange, &text, &diag) == STATUS_OK
               ? text
               : TEXT_NONE;
}

void test_mock_connect(lua_State *L, struct script_inputs *inputs)
{
    lua_getfield(L, LUA_REGISTRYINDEX, THREAD);
    inputs->mock_arg = lua_tothread(L, -1);
    lua_getfield(L, LUA_REGISTRYINDEX, SERVER);
    inputs->mock = lua_isfunction(L, -1) ? ask : NULL;
    lua_pop(L, 2);
}
