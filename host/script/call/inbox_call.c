#include "script/call/inbox_call.h"

#include "base/hash.h"
#include "script/call/aggregate_check.h"
#include "script/call/returned.h"
#include "script/value/json_codec.h"
#include "script/value/value.h"
#include "script/vm/lua_call.h"

#define MAP_RULE "map must return a table of event fields or nothing"

struct mapping {
    const struct inbox_declaration *inbox;
    const struct inbox_input *input;
    int64_t payload_limit;
    struct buffer *out;
    struct diag payload_error; /* its status is OK if there is none */
};

static void set_text(lua_State *L, const char *name, struct text text)
{
    if (text.data == NULL)
        return;
    lua_pushlstring(L, text.data, text.len);
    lua_setfield(L, -2, name);
}

/* Sets the field to the decoded JSON. Omits the field if the text is not JSON,
 * because `map` may parse another format. */
static void set_json(lua_State *L, const struct mapping *m, const char *name,
                     struct text json, struct diag *why)
{
    if ((int64_t)json.len > m->payload_limit)
        diag_set(why, STATUS_LIMIT,
                 "the payload has %zu bytes, which exceeds limits.payload",
                 json.len);
    else if (json.len > 0 && json_codec_decode(L, json, name, why) == STATUS_OK)
        lua_setfield(L, -2, name);
}

/* A Redis entry arrives as its field `data` and one header per other field. */
static void set_fields(lua_State *L, const struct wire_message *message)
{
    lua_newtable(L);
    for (size_t i = 0; i < message->header_count; i++) {
        const struct wire_header *header = &message->headers[i];

        lua_pushlstring(L, header->name.data, header->name.len);
        lua_pushlstring(L, header->value.data, header->value.len);
        lua_rawset(L, -3);
    }
    if (message->body.len > 0)
        set_text(L, "data", message->body);
    lua_setfield(L, -2, "fields");
}

/* Iterates backwards, so that the first of several headers with the same name
 * wins. */
static void push_headers(lua_State *L, const struct wire_message *message)
{
    lua_newtable(L);
    for (size_t i = message->header_count; i-- > 0;) {
        const struct wire_header *header = &message->headers[i];
        luaL_Buffer name;

        luaL_buffinit(L, &name);
        for (size_t at = 0; at < header->name.len; at++) {
            char c = header->name.data[at];

            luaL_addchar(&name, c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
        }
        luaL_pushresult(&name);
        lua_pushlstring(L, header->value.data, header->value.len);
        lua_rawset(L, -3);
    }
}

static void push_message(lua_State *L, struct mapping *m)
{
    const struct wire_message *message = m->input->message;
    const struct cloudevent *decoded = m->input->decoded;
    struct diag ignored;

    lua_createtable(L, 0, 9);
    push_headers(L, message);
    lua_setfield(L, -2, "headers");
    lua_pushlstring(L, message->body.data, message->body.len);
    lua_setfield(L, -2, "body");
    set_text(L, "decompressed", m->input->decompressed);
    set_text(L, "position", message->position);
    set_text(L, "key", decoded->key.len > 0 ? decoded->key : message->key);
    set_text(L, "id", decoded->id);
    set_text(L, "source", decoded->source);
    set_text(L, "type", decoded->type);
    set_json(L, m, "metadata", decoded->metadata, &ignored);
    if (m->input->body_error != NULL)
        diag_set(&m->payload_error, STATUS_INVALID, "%s", m->input->body_error);
    else
        set_json(L, m, "payload", decoded->payload, &m->payload_error);
    if (m->payload_error.status != STATUS_OK)
        set_text(L, "payload_error", text_of(m->payload_error.message));
    if (strncmp(m->inbox->from, "redis:", 6) == 0)
        set_fields(L, message);
    if (message->tombstone) {
        lua_pushboolean(L, true);
        lua_setfield(L, -2, "tombstone");
    }
}

static int enter_map(lua_State *L)
{
    static const char *const fields[] = {"id",       "source",      "type",
                                         "key",      "revision",    "payload",
                                         "metadata", "occurred_at", NULL};
    static const char *const raw[] = {
        "headers",      "body",      "position",      "fields",
        "decompressed", "tombstone", "payload_error", NULL};
    enum { MESSAGE = 2, RESULT };
    struct mapping *m = lua_touserdata(L, 1);
    const char *unknown;
    struct diag diag;
    char shown[128];

    if (m->inbox == NULL)
        return luaL_error(L, "the scripts no longer declare this inbox");
    push_message(L, m);
    lua_rawgeti(L, LUA_REGISTRYINDEX, m->inbox->map);
    lua_pushvalue(L, MESSAGE);
    lua_call(L, 1, LUA_MULTRET);
    if (!returned_one(L, RESULT, shown, sizeof(shown)))
        return luaL_error(L, MAP_RULE ", not %s", shown);
    if (lua_isnil(L, RESULT))
        return 0;
    if (!lua_istable(L, RESULT))
        return luaL_error(L, MAP_RULE ", not a %s", value_type_name(L, RESULT));
    /* Remove the raw fields, so that `map` can return the message itself. */
    for (size_t i = 0; raw[i] != NULL; i++) {
        lua_pushnil(L);
        lua_setfield(L, MESSAGE, raw[i]);
    }
    unknown = returned_stranger(L, RESULT, fields);
    if (unknown != NULL)
        return luaL_error(L, MAP_RULE "; unknown field %s", unknown);
    if (json_codec_encode(L, RESULT, "result", m->out, &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    if (m->out->data[0] != '{')
        return luaL_error(L, MAP_RULE ", not a list");
    return 0;
}

static enum status run(struct handler_code *code, lua_CFunction entry,
                       void *arg, struct lua_failure *failure,
                       struct diag *diag)
{
    if (lua_call_run(code->state, entry, arg, failure) != LUA_CALL_OK)
        return diag_set(diag, STATUS_INVALID, "%s", failure->message);
    return STATUS_OK;
}

enum status inbox_call_map(struct handler_code *code, const char *inbox,
                           const struct inbox_input *input, struct buffer *out,
                           char trace[FAILURE_TRACE_SIZE], struct diag *diag)
{
    struct mapping mapping = {
        .inbox = inbox_declaration_find(&code->set->inboxes, inbox),
        .input = input,
        .payload_limit = code->payload,
        .out = out,
    };
    struct lua_failure failure;
    enum status status;

    script_state_seed(code->state, hash_fnv1a64(input->message->body));
    status = run(code, enter_map, &mapping, &failure, diag);
    if (status != STATUS_OK)
        text_clean(text_of(failure.trace), trace, FAILURE_TRACE_SIZE);
    if (status != STATUS_OK && mapping.payload_error.status != STATUS_OK)
        diag_append(diag, "; message.payload is nil: %s",
                    mapping.payload_error.message);
    return status;
}

struct checking {
    struct handler_job job;
    const struct append_event *event;
};

static int enter_check(lua_State *L)
{
    const struct checking *checking = lua_touserdata(L, 1);
    const char *wrong = aggregate_check_event(L, &checking->job,
                                              checking->event);

    return wrong != NULL ? luaL_error(L, "the message %s", wrong) : 0;
}

enum status inbox_call_check(struct handler_code *code,
                             const struct append_event *event,
                             struct diag *diag)
{
    struct checking checking = {{.code = code}, event};
    struct lua_failure failure;

    if (event->aggregate_type.data == NULL)
        return STATUS_OK;
    return run(code, enter_check, &checking, &failure, diag);
}
