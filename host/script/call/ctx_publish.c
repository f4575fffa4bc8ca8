#include "script/call/ctx_publish.h"

#include "driver/net/headers.h"
#include "model/publisher.h"
#include "script/call/ctx_internal.h"
#include "script/call/ctx_option.h"
#include "script/call/queued.h"
#include "script/value/job_options.h"
#include "script/value/value.h"

static struct text check_text(lua_State *L, int index, const char *what)
{
    struct text text;

    if (lua_type(L, index) != LUA_TSTRING)
        luaL_error(L,
                   "ctx:publish takes publisher, type, payload and options: "
                   "the %s must be text, not a %s",
                   what, value_type_name(L, index));
    text.data = lua_tolstring(L, index, &text.len);
    return text;
}

static void check_publisher(const struct handler_code *code, lua_State *L,
                            struct text name)
{
    const struct publishers *publishers = &code->set->publishers;
    const char *near;

    if (publishers_find(publishers, name) != NULL)
        return;
    if (publishers->count == 0)
        luaL_error(L,
                   "ctx:publish: no publisher is declared; add "
                   "moontide.publisher \"%s\" { to = \"...\" }",
                   value_name(L, 2));
    near = publishers_nearest(publishers, name.data);
    luaL_error(
        L, "ctx:publish: no publisher is called \"%s\"%s%s%s", value_name(L, 2),
        near != NULL ? "; did you mean \"" : "; moontide check lists them",
        near != NULL ? near : "", near != NULL ? "\"?" : "");
}

/* Fills in the message's origin: correlation, causation and saga. */
static void trace(const struct handler_call *call, struct outgoing *outgoing,
                  struct arena *arena)
{
    struct outgoing_saga saga = {.type = call->declaration->name,
                                 .id = call->key};
    bool of_saga = call->declaration->kind == DECLARATION_SAGA;

    outgoing_trace(outgoing, call->message, of_saga ? &saga : NULL, arena);
}

/* A deadline has no event and so no aggregate; order by the saga id instead. */
static struct text ordering_key(const struct handler_code *code,
                                struct text publisher)
{
    if (code->saga != NULL && handler_saga_of_deadline(code->saga))
        return code->call->key;
    if (code->call->message->aggregate_id.data == NULL &&
        code->call->message->key.len > 0 &&
        publishers_find(&code->set->publishers, publisher)->orders_by_key)
        return code->call->message->key;
    return code->call->message->aggregate_id;
}

int ctx_publish(lua_State *L)
{
    static const char *const names[] = {
        "id",           "ordering_key", "tenant_id",
        "execution_id", "traceparent",  "headers",
        "after",        "at",           NULL};
    struct handler_code *code = ctx_check(L, "publish");
    struct effects *effects = ctx_option_effects(code, L, "publish");
    struct outgoing message = {.route = TEXT_NONE};
    struct arena arena = ARENA_EMPTY;
    struct uuid tenant, execution;
    struct text headers = TEXT_NONE;
    struct diag diag;
    enum status status;

    lua_settop(L, 5);
    luaL_checkstack(L, 24, NULL);
    message.route = check_text(L, 2, "publisher");
    message.type = check_text(L, 3, "type");
    check_publisher(code, L, message.route);
    ctx_option_check(L, 5, "publish", names);
    if (lua_isnil(L, 4)) {
        lua_newtable(L);
        lua_replace(L, 4);
    }
    message.own_id = ctx_option_id(L, 5, "publish", &message.event_id);
    message.delay = job_options_read(L, 5, "ctx:publish");
    if (ctx_option_uuid(L, 5, "publish", "tenant_id", &tenant))
        message.tenant_id = &tenant;
    if (ctx_option_uuid(L, 5, "publish", "execution_id", &execution))
        message.execution_id = &execution;
    message.ordering_key = ctx_option_text(L, 5, "ordering_key");
    if (message.ordering_key.data == NULL)
        message.ordering_key = ordering_key(code, message.route);
    message.traceparent = ctx_option_text(L, 5, "traceparent");
    message.payload = ctx_option_json(code, L, 4, "publish", "payload");
    /* nothing may raise until the arena is freed */
    lua_getfield(L, 5, "headers");
    if (!lua_isnil(L, -1))
        headers = ctx_option_json(code, L, lua_gettop(L), "publish", "headers");
    if (headers.data != NULL &&
        headers_check(headers, false, &diag) != STATUS_OK)
        return luaL_error(L, "ctx:publish: %s", diag.message);
    trace(code->call, &message, &arena);
    message.metadata = headers_stage(message.metadata, headers, &arena);
    status = effects_publish(effects, &message, &diag);
    arena_free(&arena);
    if (status != STATUS_OK)
        return luaL_error(L, "ctx:publish: %s", diag.message);
    queued_add(code, L, message.payload.len + message.metadata.len);
    return 0;
}
