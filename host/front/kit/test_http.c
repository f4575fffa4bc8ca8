#include "front/kit/test_http.h"

#include "front/kit/core_module.h"
#include "front/kit/test_host.h"
#include "script/call/ctx_http.h"
#include "script/vm/lua_call.h"

#include <stdio.h>

struct exchange {
    const struct http_request *request;
    struct http_response *response;
    struct buffer headers;
};

/* answer(method, url, headers, body) -> status, header lines, body */
static int ask(lua_State *L)
{
    struct exchange *x = lua_touserdata(L, 1);
    struct text body;

    lua_getfield(L, LUA_GLOBALSINDEX, "answer");
    lua_pushstring(L, x->request->method);
    lua_pushstring(L, x->request->url);
    ctx_http_push_headers(L, buffer_text(&x->headers));
    lua_pushlstring(L, x->request->body.len > 0 ? x->request->body.data : "",
                    x->request->body.len);
    lua_call(L, 4, 3);
    x->response->status = luaL_checkint(L, 2);
    buffer_append_string(&x->response->headers, luaL_checkstring(L, 3));
    body.data = luaL_checklstring(L, 4, &body.len);
    buffer_append_text(&x->response->body, body);
    return 0;
}

static void mock(void *thread, const struct http_request *request,
                 struct http_response *response)
{
    struct exchange x = {request, response, BUFFER_EMPTY};
    struct diag diag = {
        .message = "the testing kit sends no requests; use host:mock_http"};

    for (size_t i = 0; i < request->nheaders; i++)
        if (*request->headers[i].value != '\0')
            buffer_printf(&x.headers, "%s: %s\n", request->headers[i].name,
                          request->headers[i].value);
    if (thread == NULL || lua_call_foreign(thread, ask, &x, &diag) != STATUS_OK)
        text_clean(text_of(diag.message), response->error,
                   sizeof(response->error));
    buffer_free(&x.headers);
}

void test_http_install(struct http_client *client)
{
    http_client_options(client)->mock = mock;
}

/* host:answer_http(answer). The function runs on a Lua thread of its own, which
 * the host keeps alive. */
static int method_answer_http(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);

    luaL_checktype(L, 2, LUA_TFUNCTION);
    lua_settop(L, 2);
    lua_newtable(L);
    /* the environment's metatable; print and require need the real globals */
    lua_newtable(L);
    lua_pushvalue(L, LUA_GLOBALSINDEX);
    lua_setfield(L, 4, "__index");
    lua_setmetatable(L, 3);
    lua_pushvalue(L, 2);
    lua_setfield(L, 3, "answer");
    http_client_options(host->app.http)->mock_arg = lua_newthread(L);
    lua_pushvalue(L, 3);
    lua_setfenv(L, 4);
    lua_setfield(L, 3, "thread");
    lua_setfenv(L, 1);
    return 0;
}

void test_http_register(lua_State *L)
{
    lua_pushcfunction(L, method_answer_http);
    lua_setfield(L, -2, "answer_http");
}
