#include "script/call/request_call.h"

#include "base/json_member.h"
#include "model/saga/saga_request.h"
#include "script/call/ctx_internal.h"
#include "script/call/ctx_option.h"
#include "script/call/queued.h"
#include "script/call/returned.h"
#include "script/value/json_codec.h"

#define TIMEOUT_MAX (INT64_C(3650) * 86400 * CLOCK_SECOND)

enum { ARG_PUBLISHER = 2, ARG_TYPE, ARG_PAYLOAD, ARG_OPTIONS };

static int64_t take_timeout(lua_State *L)
{
    struct text text;
    int64_t us = 0;

    lua_getfield(L, ARG_OPTIONS, "timeout");
    text.data = lua_tolstring(L, -1, &text.len);
    if (lua_isnumber(L, -1) && lua_tonumber(L, -1) > 0 &&
        lua_tonumber(L, -1) * CLOCK_SECOND <= (double)TIMEOUT_MAX)
        us = (int64_t)(lua_tonumber(L, -1) * CLOCK_SECOND);
    else if (text.data != NULL &&
             clock_parse_duration(text, &us, NULL) != STATUS_OK)
        us = 0;
    if (us <= 0 || us > TIMEOUT_MAX)
        luaL_error(L, "saga:request: timeout must be a positive duration of up "
                      "to ten years, such as \"30s\"");
    return us;
}

static size_t take_handler(lua_State *L, const struct declaration *saga,
                           struct text type)
{
    struct text name = ctx_option_text(L, ARG_OPTIONS, "deadline");

    if (name.data == NULL)
        name = type;
    for (size_t i = 0; i < saga->ndeadlines; i++)
        if (text_equal(saga->deadlines[i], name))
            return i;
    luaL_error(L,
               "saga:request: the timeout has no handler; add "
               "deadlines[\"%s\"] to the saga, or name another with `deadline`",
               name.data);
    return 0;
}

void request_call_stage(struct handler_code *code, lua_State *L,
                        struct handler_deadline *deadline)
{
    static const char *const names[] = {"timeout", "reply_to", "deadline",
                                        NULL};
    struct outgoing message = {.payload = TEXT_LITERAL("{}")};
    struct text reply_to;
    const char *unknown;
    struct diag diag;

    if (lua_type(L, ARG_PUBLISHER) != LUA_TSTRING ||
        lua_type(L, ARG_TYPE) != LUA_TSTRING || !lua_istable(L, ARG_OPTIONS))
        luaL_error(L, "saga:request takes a publisher, a type, a payload and "
                      "options such as { timeout = \"30s\" }");
    message.route.data = lua_tolstring(L, ARG_PUBLISHER, &message.route.len);
    message.type.data = lua_tolstring(L, ARG_TYPE, &message.type.len);
    if (publishers_find(&code->set->publishers, message.route) == NULL)
        luaL_error(L,
                   "saga:request: no publisher is called \"%s\"; moontide "
                   "check lists them",
                   message.route.data);
    unknown = returned_stranger(L, ARG_OPTIONS, names);
    if (unknown != NULL)
        luaL_error(L, "saga:request: unknown option %s", unknown);
    deadline->at_us = take_timeout(L);
    deadline->name = take_handler(L, code->call->declaration, message.type);
    reply_to = ctx_option_text(L, ARG_OPTIONS, "reply_to");
    if (!text_utf8_valid(reply_to))
        luaL_error(L, "saga:request: reply_to is not valid UTF-8");
    if (!lua_isnil(L, ARG_PAYLOAD)) {
        buffer_clear(&code->scratch);
        if (json_codec_encode(L, ARG_PAYLOAD, "payload", &code->scratch,
                              &diag) != STATUS_OK)
            luaL_error(L, "saga:request: %s", diag.message);
        message.payload = buffer_text(&code->scratch);
    }
    if (saga_request_stage(code->saga->batch, code->call, &message, reply_to,
                           deadline, &diag) != STATUS_OK)
        luaL_error(L, "saga:request: %s", diag.message);
    queued_add(code, L, message.payload.len + message.metadata.len);
}

/* The request's sender chooses the reply address, so the address may only
 * select a declared publisher. */
static enum status find_route(const struct publishers *publishers,
                              struct text *route, struct diag *diag)
{
    if (route->len == 0)
        return diag_set(diag, STATUS_INVALID,
                        "the message has no reply address; pass { to = "
                        "PUBLISHER }, or set reply_to on its inbox");
    if (publishers_find(publishers, *route) != NULL)
        return STATUS_OK;
    for (size_t i = 0; i < publishers->count; i++) {
        if (!text_equal(text_of(publishers->items[i].to), *route))
            continue;
        *route = text_of(publishers->items[i].name);
        return STATUS_OK;
    }
    return diag_set(diag, STATUS_INVALID,
                    "no publisher has the name or destination \"" TEXT_FORMAT
                    "\"; declare one, or pass { to = PUBLISHER }",
                    TEXT_ARGS(*route));
}

/* `cause` is the current message with the request's metadata. */
static enum status address_reply(struct handler_code *code,
                                 const struct message *cause,
                                 struct outgoing *reply, struct arena *arena,
                                 struct diag *diag)
{
    static const char *const echoed[] = {"saga_id", "saga_type",
                                         "correlation_id", NULL};
    struct text id = outgoing_member(arena, cause->metadata, "message_id");
    struct buffer *out = &code->scratch;
    bool first = true;

    if (id.len == 0)
        return diag_set(diag, STATUS_INVALID,
                        "the event did not arrive through an inbox; to answer "
                        "an earlier one, pass its metadata as `request`");
    outgoing_trace(reply, cause, NULL, arena);
    buffer_clear(out);
    buffer_append_char(out, '{');
    json_member_string(out, &first, "kind", "reply");
    json_member_text(out, &first, "command_id", id);
    for (size_t i = 0; echoed[i] != NULL; i++) {
        struct text value = outgoing_member(arena, cause->metadata, echoed[i]);

        if (value.len > 0)
            json_member_text(out, &first, echoed[i], value);
    }
    buffer_append_char(out, '}');
    reply->metadata = buffer_text(out);
    reply->ordering_key = outgoing_member(arena, cause->metadata, "saga_id");
    if (reply->ordering_key.len == 0)
        reply->ordering_key = code->call->key;
    if (reply->route.data == NULL)
        reply->route = outgoing_member(arena, cause->metadata, "reply_to");
    return find_route(&code->set->publishers, &reply->route, diag);
}

int request_call_reply(lua_State *L)
{
    static const char *const names[] = {"to", "request", NULL};
    struct handler_code *code = ctx_check(L, "reply");
    struct effects *effects = ctx_option_effects(code, L, "reply");
    struct outgoing reply = {.payload = TEXT_LITERAL("{}")};
    struct message cause = *code->call->message;
    struct arena arena = ARENA_EMPTY;
    struct diag diag;
    enum status status;

    lua_settop(L, 4);
    luaL_checkstack(L, 24, NULL);
    if (lua_type(L, 2) != LUA_TSTRING)
        return luaL_error(L, "ctx:reply takes a type, a payload and options");
    reply.type.data = lua_tolstring(L, 2, &reply.type.len);
    ctx_option_check(L, 4, "reply", names);
    reply.route = ctx_option_text(L, 4, "to");
    if (!lua_isnil(L, 3))
        reply.payload = ctx_option_json(code, L, 3, "reply", "payload");
    lua_getfield(L, 4, "request");
    if (!lua_isnil(L, -1))
        cause.metadata = ctx_option_json(code, L, lua_gettop(L), "reply",
                                         "request");
    status = address_reply(code, &cause, &reply, &arena, &diag);
    if (status == STATUS_OK)
        status = effects_publish(effects, &reply, &diag);
    arena_free(&arena);
    if (status != STATUS_OK)
        return luaL_error(L, "ctx:reply: %s", diag.message);
    queued_add(code, L, reply.payload.len + reply.metadata.len);
    return 0;
}
