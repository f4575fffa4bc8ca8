#include "script/call/publish_call.h"

#include "base/hash.h"
#include "driver/net/headers.h"
#include "model/outgoing.h"
#include "script/call/ctx_option.h"
#include "script/call/handler_parts.h"
#include "script/call/returned.h"
#include "script/value/json_codec.h"
#include "script/value/value.h"
#include "script/vm/lua_call.h"

#include <limits.h>

#define MAP_RULE "map must return { type = ..., payload = ... } or nothing"

/* Returns a table field as JSON, or `absent`. The text stays on the Lua
 * stack. */
static struct text json_field(lua_State *L, struct handler_code *code,
                              int table, const char *name, struct text absent)
{
    struct diag diag;
    struct text text;

    lua_getfield(L, table, name);
    if (lua_isnil(L, -1))
        return absent;
    buffer_clear(&code->scratch);
    if (json_codec_encode(L, lua_gettop(L), name, &code->scratch, &diag) !=
        STATUS_OK)
        luaL_error(L, "map: %s", diag.message);
    if ((int64_t)code->scratch.len > code->payload)
        luaL_error(L, "map: the %s is larger than limits.payload", name);
    lua_pushlstring(L, code->scratch.data, code->scratch.len);
    text.data = lua_tolstring(L, -1, &text.len);
    return text;
}

static int revision_field(lua_State *L, int table)
{
    int revision = 1;

    lua_getfield(L, table, "revision");
    if (lua_isnil(L, -1) || value_revision(L, -1, &revision))
        return revision;
    return luaL_error(L, "map: revision must be a whole number from 0");
}

int publish_call_map(lua_State *L, struct handler_job *job)
{
    static const char *const names[] = {"type",     "payload", "metadata",
                                        "revision", "headers", NULL};
    int result = lua_gettop(L) + 1;
    struct message message = {.position = 0};
    struct outgoing checked = {.route = TEXT_LITERAL("route")};
    const char *unknown;
    struct text headers = TEXT_NONE;
    struct diag diag;
    char shown[128];

    luaL_checkstack(L, 16, NULL);
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->map);
    handler_parts_push_event(L, job);
    lua_call(L, 1, LUA_MULTRET);
    if (!returned_one(L, result, shown, sizeof(shown)))
        return luaL_error(L, MAP_RULE ", not %s", shown);
    if (lua_isnil(L, result))
        return 0;
    if (!lua_istable(L, result))
        return luaL_error(L, MAP_RULE ", not a %s", value_type_name(L, result));
    unknown = lua_topointer(L, result) == job->code->event
                  ? NULL
                  : returned_stranger(L, result, names);
    if (unknown != NULL)
        return luaL_error(L, MAP_RULE "; unknown field %s", unknown);
    checked.type = message.type = ctx_option_text(L, result, "type");
    if (outgoing_check(&checked, &diag) != STATUS_OK)
        return luaL_error(L, "map: %s", diag.message);
    message.revision = revision_field(L, result);
    message.payload = json_field(L, job->code, result, "payload",
                                 TEXT_LITERAL("{}"));
    message.metadata = json_field(L, job->code, result, "metadata", TEXT_NONE);
    if (message.metadata.data != NULL && message.metadata.data[0] != '{')
        return luaL_error(L, "map: metadata must be a table with text keys");
    if (lua_topointer(L, result) != job->code->event)
        headers = json_field(L, job->code, result, "headers", TEXT_NONE);
    if (headers.data != NULL &&
        headers_check(headers, false, &diag) != STATUS_OK)
        return luaL_error(L, "map: %s", diag.message);
    job->call->mapped(job->call->mapped_arg, &message, headers,
                      job->part > 0 ? job->part : 1);
    return 0;
}

struct sending {
    int function;
    const struct cloudevent *event;
    enum connector_outcome outcome;
    char error[500];
};

static void set_text(lua_State *L, const char *name, struct text text)
{
    if (text.data == NULL)
        return;
    lua_pushlstring(L, text.data, text.len);
    lua_setfield(L, -2, name);
}

static void set_json(lua_State *L, const char *name, struct text json)
{
    struct diag diag;

    if (json.data == NULL)
        return;
    if (json_codec_decode(L, json, name, &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
    lua_setfield(L, -2, name);
}

void publish_call_push(lua_State *L, const struct cloudevent *event)
{
    char time[CLOCK_TEXT_SIZE];

    clock_format(event->time_us, time);
    lua_createtable(L, 0, 12);
    set_text(L, "id", event->id);
    set_text(L, "source", event->source);
    set_text(L, "type", event->type);
    set_text(L, "key", event->key);
    set_text(L, "occurred_at", text_of(event->time_us != 0 ? time : NULL));
    set_text(L, "traceparent", event->traceparent);
    set_text(L, "correlation_id", event->correlation_id);
    set_text(L, "causation_id", event->causation_id);
    set_text(L, "tenant_id", event->tenant_id);
    set_text(L, "execution_id", event->execution_id);
    set_text(L, "body", event->payload);
    set_text(L, "content_type", event->content_type);
    if (cloudevent_is_json(event))
        set_json(L, "payload", event->payload);
    set_json(L, "metadata", event->metadata);
    set_json(L, "headers", event->headers);
    set_json(L, "revision", event->revision);
    lua_pushnumber(L, (lua_Number)event->resend);
    lua_setfield(L, -2, "resend");
}

static int enter_send(lua_State *L)
{
    struct sending *sending = lua_touserdata(L, 1);

    lua_rawgeti(L, LUA_REGISTRYINDEX, sending->function);
    publish_call_push(L, sending->event);
    lua_call(L, 1, 2);
    /* Lua's I/O functions report an outage as nil and a reason. */
    if (lua_toboolean(L, 2) || (lua_isnil(L, 2) && lua_isnil(L, 3)))
        return 0;
    sending->outcome = CONNECTOR_OUTAGE;
    script_inputs_clean(&script_state_of(L)->inputs,
                        text_of(lua_isstring(L, 3)
                                    ? lua_tostring(L, 3)
                                    : "the function reported a failure"),
                        sending->error, sizeof(sending->error));
    return 0;
}

struct connector_result publish_call_send(struct script_state *state,
                                          int function,
                                          const struct cloudevent *event,
                                          struct arena *arena)
{
    struct sending sending = {function, event, CONNECTOR_SENT, ""};
    struct lua_failure failure;
    const char *error = sending.error;

    script_state_seed(state, hash_fnv1a64(event->id));
    if (lua_call_run(state, enter_send, &sending, &failure) != LUA_CALL_OK) {
        sending.outcome = failure.outcome == LUA_CALL_PERMANENT
                              ? CONNECTOR_OVERSIZE
                              : CONNECTOR_REJECTED;
        error = failure.message;
    }
    return (struct connector_result){
        .outcome = sending.outcome,
        .error = sending.outcome == CONNECTOR_SENT
                     ? NULL
                     : arena_string(arena, text_of(error)),
    };
}
