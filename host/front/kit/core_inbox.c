#include "front/kit/core_inbox.h"

#include "feature/inbox/inboxes.h"
#include "front/kit/core_module.h"
#include "front/kit/test_host.h"

#include <lauxlib.h>

enum {
    ARG_NAME = 2,
    ARG_BODY,
    ARG_KEY,
    ARG_POSITION,
    ARG_TOMBSTONE,
    ARG_HEADERS
};

static struct text text_at(lua_State *L, int index)
{
    struct text text;

    text.data = luaL_optlstring(L, index, NULL, &text.len);
    return text;
}

/* host:deliver(inbox, body, key, position, tombstone, header, value, ...)
 * -> JSON */
static int method_deliver(lua_State *L)
{
    struct application *app = &core_module_host(L, 1)->app;
    const char *name = luaL_checkstring(L, ARG_NAME);
    int top = lua_gettop(L);
    struct wire_message message = {
        .body = text_at(L, ARG_BODY),
        .key = text_at(L, ARG_KEY),
        .position = text_at(L, ARG_POSITION),
        .tombstone = lua_toboolean(L, ARG_TOMBSTONE)};
    struct wire_header *headers = lua_newuserdata(L, (size_t)top *
                                                         sizeof(*headers));
    struct buffer *out = core_module_scratch(L);
    struct arena arena = ARENA_EMPTY;
    struct inbox_batch batch = {
        .inbox = inbox_declaration_find(script_inboxes(app->script), name),
        .messages = &message,
        .count = 1,
        .arena = &arena,
    };
    struct result r;
    struct diag diag;
    enum status status;

    if (batch.inbox == NULL)
        return luaL_error(L, "no inbox is called '%s'", name);
    message.headers = headers;
    for (int i = ARG_HEADERS; i < top; i += 2)
        headers[message.header_count++] = (struct wire_header){
            text_at(L, i), text_at(L, i + 1)};
    status = inboxes_accept(app, &batch, &diag);
    if (status == STATUS_OK) {
        r = result_begin(out);
        result_string(&r, "outcome", inbox_outcome_word(batch.items->outcome));
        result_string(&r, "reason?", batch.items->reason);
        result_end(&r);
    }
    arena_free(&arena);
    return core_module_answer(L, status, out, &diag);
}

void core_inbox_register(lua_State *L)
{
    lua_pushcfunction(L, method_deliver);
    lua_setfield(L, -2, "deliver");
}
