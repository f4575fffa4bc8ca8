#include "script/call/event.h"

#include "base/clock.h"
#include "base/json.h"
#include "script/call/member_watch.h"
#include "script/call/upcast.h"
#include "script/value/int64.h"
#include "script/value/json_codec.h"
#include "script/value/value.h"
#include "script/vm/require.h"

#include <stdlib.h>

enum field {
    FIELD_UNKNOWN,
    EVENT_ID,
    EVENT_TYPE,
    EVENT_REVISION,
    EVENT_PAYLOAD,
    EVENT_METADATA,
    EVENT_POSITION,
    EVENT_TOPIC,
    EVENT_KEY,
    EVENT_OCCURRED_AT,
    EVENT_AGGREGATE_TYPE,
    EVENT_AGGREGATE_ID,
    EVENT_SEQUENCE,
    EVENT_PART,
    EVENT_COPY, /* the method */
    EVENT_COUNT
};

static const char *const NAMES[EVENT_COUNT + 1] = {
    [FIELD_UNKNOWN] = "",
    [EVENT_ID] = "id",
    [EVENT_TYPE] = "type",
    [EVENT_REVISION] = "revision",
    [EVENT_PAYLOAD] = "payload",
    [EVENT_METADATA] = "metadata",
    [EVENT_POSITION] = "position",
    [EVENT_TOPIC] = "topic",
    [EVENT_KEY] = "key",
    [EVENT_OCCURRED_AT] = "occurred_at",
    [EVENT_AGGREGATE_TYPE] = "aggregate_type",
    [EVENT_AGGREGATE_ID] = "aggregate_id",
    [EVENT_SEQUENCE] = "sequence",
    [EVENT_PART] = "part",
    [EVENT_COPY] = "copy",
    [EVENT_COUNT] = NULL,
};

/* Upvalues of event_index. */
enum { UP_CODE = 1, UP_FIELDS, UP_COPY };

static void push_text(lua_State *L, struct text text)
{
    if (text.data == NULL)
        lua_pushnil(L);
    else
        lua_pushlstring(L, text.data, text.len);
}

/* Undecodable JSON is the message's fault, not the handler's. Setting
 * decode_failed reports the failure that way. */
static void push_json(struct handler_code *code, lua_State *L, struct text json,
                      const char *root)
{
    struct diag diag;

    if (json.data == NULL) {
        lua_pushnil(L);
    } else if (json_codec_decode(L, json, root, &diag) != STATUS_OK) {
        code->decode_failed = true;
        luaL_error(L,
                   "%s; only a handler that does not read event.%s can handle "
                   "this event",
                   diag.message, root);
    }
}

static void push_field(struct handler_code *code, lua_State *L,
                       enum field field)
{
    const struct message *m = code->call->message;
    char id[UUID_TEXT_LEN + 1], time[CLOCK_TEXT_SIZE + 3];

    if (code->call->needs_stored != NULL &&
        (field == EVENT_ID || field == EVENT_POSITION))
        *code->call->needs_stored = true;
    switch (field) {
    case EVENT_ID:
        uuid_format(&m->id, id);
        lua_pushlstring(L, id, UUID_TEXT_LEN);
        return;
    case EVENT_TYPE:
        push_text(L, m->type);
        return;
    case EVENT_REVISION:
        lua_pushnumber(L, code->older != NULL ? code->older->revision
                                              : m->revision);
        return;
    case EVENT_PAYLOAD:
        push_json(code, L, m->payload, "payload");
        if (code->older != NULL)
            upcast_payload(code, L, code->older, m->revision);
        upcast_convert(code, L, m->type, code->state->inputs.strict);
        member_watch_payload(code, L, m->type);
        return;
    case EVENT_METADATA:
        push_json(code, L, m->metadata, "metadata");
        return;
    case EVENT_POSITION:
        int64_push(L, m->position);
        return;
    case EVENT_TOPIC:
        lua_pushstring(L, code->call->declaration->source);
        return;
    case EVENT_KEY:
        push_text(L, m->key);
        return;
    case EVENT_OCCURRED_AT:
        clock_format_nanos(m->occurred_at, m->occurred_nanos, time);
        lua_pushstring(L, time);
        return;
    case EVENT_AGGREGATE_TYPE:
        push_text(L, m->aggregate_type);
        return;
    case EVENT_AGGREGATE_ID:
        push_text(L, m->aggregate_id);
        return;
    case EVENT_SEQUENCE:
        if (m->aggregate_id.data == NULL || m->sequence == MESSAGE_NO_SEQUENCE)
            lua_pushnil(L);
        else
            int64_push(L, m->sequence);
        return;
    case EVENT_PART: /* set only for a split event; see handler_parts.c */
        lua_pushinteger(L, 1);
        return;
    default:
        lua_pushnil(L);
    }
}

static struct handler_code *check_live(lua_State *L, int event)
{
    struct handler_code *code = lua_touserdata(L, lua_upvalueindex(UP_CODE));

    if (code->call == NULL || lua_topointer(L, event) != code->event)
        luaL_error(L, "an event is only readable inside its handler; call "
                      "event:copy() there to keep it");
    return code;
}

static bool is_in_payload(const struct handler_code *code, const char *key)
{
    const struct text payload = code->call != NULL
                                    ? code->call->message->payload
                                    : TEXT_NONE;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text name;
    bool found = false;

    if (payload.data == NULL || json_check(payload, NULL, NULL) != STATUS_OK ||
        json_first(payload).kind != JSON_OBJECT)
        return false;
    members = json_members_of(json_first(payload));
    while (!found && json_members_next(&members, &scratch, &name, &value))
        found = text_equal(name, text_of(key));
    buffer_free(&scratch);
    return found;
}

static int unknown_field(lua_State *L)
{
    const char *key = value_name(L, 2);
    const char *near = text_nearest(key, NAMES + 1);

    if (is_in_payload(lua_touserdata(L, lua_upvalueindex(UP_CODE)), key))
        return luaL_error(
            L, "an event has no field \"%s\"; write event.payload.%s", key,
            key);
    if (near != NULL)
        return luaL_error(L,
                          "an event has no field \"%s\"; did you mean "
                          "\"%s\"?",
                          key, near);
    return luaL_error(L, "an event has no field \"%s\"", key);
}

/* __index(event, key): creates the field and caches it in the table. */
static int event_index(lua_State *L)
{
    struct handler_code *code;
    enum field field;

    lua_pushvalue(L, 2);
    lua_rawget(L, lua_upvalueindex(UP_FIELDS));
    field = (enum field)lua_tointeger(L, 3);
    if (field == FIELD_UNKNOWN)
        return unknown_field(L);
    if (field == EVENT_COPY) {
        lua_pushvalue(L, lua_upvalueindex(UP_COPY));
        return 1;
    }
    code = check_live(L, 1);
    push_field(code, L, field);
    lua_pushvalue(L, 2);
    lua_pushvalue(L, -2);
    lua_rawset(L, 1);
    return 1;
}

/* event:copy() -> a plain table with every field */
static int event_copy(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_settop(L, 1);
    lua_createtable(L, 0, EVENT_COPY - 1);
    for (int field = EVENT_ID; field < EVENT_COPY; field++) {
        lua_pushstring(L, NAMES[field]);
        lua_pushvalue(L, -1);
        lua_rawget(L, 1);
        if (lua_isnil(L, -1)) {
            lua_pop(L, 1);
            push_field(check_live(L, 1), L, (enum field)field);
        }
        lua_rawset(L, 2);
    }
    return 1;
}

static bool is_readable(lua_State *L, struct text json)
{
    struct diag ignored;

    if (json.data == NULL)
        return true;
    if (json_codec_decode(L, json, "", &ignored) != STATUS_OK)
        return false;
    lua_pop(L, 1);
    return true;
}

/* __fill(event): creates the missing fields for `pairs` and `next`. It skips
 * those that cannot be read, so that printing an event does not fail. */
static int event_fill(lua_State *L)
{
    const struct handler_code *code = lua_touserdata(L,
                                                     lua_upvalueindex(UP_CODE));

    if (code->call == NULL || lua_topointer(L, 1) != code->event)
        return 0;
    for (int field = EVENT_ID; field < EVENT_COPY; field++) {
        const struct message *m = code->call->message;

        if ((field != EVENT_PAYLOAD || is_readable(L, m->payload)) &&
            (field != EVENT_METADATA || is_readable(L, m->metadata)))
            lua_getfield(L, 1, NAMES[field]);
        lua_settop(L, 1);
    }
    return 0;
}

static int event_tostring(lua_State *L)
{
    lua_pushcfunction(L, require_module);
    lua_pushliteral(L, "moontide.show");
    lua_call(L, 1, 1);
    lua_pushvalue(L, 1);
    lua_call(L, 1, 1);
    return 1;
}

void event_register(struct handler_code *code, lua_State *L)
{
    lua_createtable(L, 0, 4);
    lua_pushlightuserdata(L, code);
    lua_pushcclosure(L, event_fill, 1);
    lua_setfield(L, -2, "__fill");
    lua_pushcfunction(L, event_tostring);
    lua_setfield(L, -2, "__tostring");
    lua_pushlightuserdata(L, code);
    lua_createtable(L, 0, EVENT_COUNT);
    for (int field = EVENT_ID; field < EVENT_COUNT; field++) {
        lua_pushinteger(L, field);
        lua_setfield(L, -2, NAMES[field]);
    }
    lua_pushlightuserdata(L, code);
    lua_pushcclosure(L, event_copy, 1);
    lua_pushcclosure(L, event_index, 3);
    lua_setfield(L, -2, "__index");
    lua_pushliteral(L, "moontide.event");
    lua_setfield(L, -2, "__metatable");
    code->event_metatable = luaL_ref(L, LUA_REGISTRYINDEX);
}

void event_push(struct handler_code *code, lua_State *L)
{
    lua_createtable(L, 0, 4);
    lua_rawgeti(L, LUA_REGISTRYINDEX, code->event_metatable);
    lua_setmetatable(L, -2);
    code->event = lua_topointer(L, -1);
}
