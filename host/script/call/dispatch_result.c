#include "script/call/dispatch_result.h"

#include "model/aggregate/event_place.h"
#include "model/effect/effects.h"
#include "script/call/ctx_wait.h"
#include "script/value/int64.h"
#include "script/value/json_codec.h"
#include "script/value/json_tags.h"
#include "script/vm/lua_call.h"
#include "script/vm/pending_table.h"
#include "script/vm/probe.h"

/* A userdata for the events of one command, which one lookup serves. The names
 * of their tables follow the places, because a script may keep an event. */
struct command {
    struct db *const *db;
    bool located;
    size_t count;
    struct event_place places[];
};

/* code->pending maps each pending event to a list of these. */
enum { COMMAND = 1, INDEX, LACKS_SEQUENCE };

/* --- completing ----------------------------------------------------------- */

/* The append runs the script's code for tags, which must not disturb a JSON
 * encoding that is under way. */
static enum status write_buffer(struct handler_code *code, lua_State *L,
                                struct diag *diag)
{
    struct json_tags *tags = json_tags_get(L);
    const struct json_tags outer = *tags;
    const struct buffer scratch = code->scratch;
    enum status status;

    code->scratch = tags->scratch = BUFFER_EMPTY;
    tags->seen = (struct table_set){0};
    status = handler_sql_other(code->call->sql, diag);
    buffer_free(&code->scratch);
    buffer_free(&tags->scratch);
    table_set_free(&tags->seen);
    code->scratch = scratch;
    *tags = outer;
    return status;
}

static void locate_in_handler(struct handler_code *code, lua_State *L,
                              struct command *c)
{
    struct handler_sql *sql = code->call->sql;
    struct db *db = effects_options_of(code->call->effects)->db;
    struct diag diag;
    enum status status;

    ctx_wait_resume(code, L);
    status = write_buffer(code, L, &diag);
    if (status == STATUS_OK)
        status = handler_sql_other_done(
            sql, event_place_find(db, c->places, c->count, &diag), &diag);
    ctx_wait_end(code, L);
    if (status == STATUS_OK)
        return;
    if (code->fault.where[0] == '\0')
        lua_call_where(L, code->fault.where);
    lua_call_raise_host(L, &diag);
}

/* An outer variable has carried the event into a function that cannot write the
 * buffer, such as a command. */
static void locate_elsewhere(struct handler_code *code, lua_State *L,
                             struct command *c)
{
    struct diag diag;
    enum status status = c->db != NULL && *c->db != NULL
                             ? event_place_find(*c->db, c->places, c->count,
                                                &diag)
                             : diag_set(&diag, STATUS_USAGE,
                                        "this call has no database");

    limits_spent(L);
    if (status != STATUS_OK)
        luaL_error(L, "the event's position cannot be read: %s", diag.message);
    code->keeps_events = true;
    if (c->places->position != 0 || code->buffering == NULL)
        return;
    /* It may be in the buffer. Units that are repeated alone have none. */
    status = diag_set(&diag, STATUS_FAILED,
                      "an event was used before its append");
    if (handler_sql_repeat(code->buffering, status, &diag) != STATUS_OK)
        code->buffering = NULL;
}

static void locate(struct handler_code *code, lua_State *L, struct command *c)
{
    limits_check(L);
    if (code->call != NULL && code->call->effects != NULL &&
        code->call->sql != NULL)
        locate_in_handler(code, L, c);
    else
        locate_elsewhere(code, L, c);
    c->located = true;
    code->keeps_events |= c->places->position == 0; /* it was rolled back */
}

static void set_number(lua_State *L, const char *name, int64_t number)
{
    lua_pushstring(L, name);
    int64_push(L, number);
    lua_rawset(L, -3);
}

/* __fill(event) */
static int fill(lua_State *L)
{
    enum { EVENT = 1, PENDING, LIST };
    struct handler_code *code = lua_touserdata(L, lua_upvalueindex(1));
    const struct event_place *place;
    struct command *command;

    lua_rawgeti(L, LUA_REGISTRYINDEX, code->pending);
    lua_pushvalue(L, EVENT);
    lua_rawget(L, PENDING);
    for (int i = COMMAND; i <= LACKS_SEQUENCE; i++)
        lua_rawgeti(L, LIST, i);
    command = lua_touserdata(L, LIST + COMMAND);
    if (!command->located)
        locate(code, L, command);
    place = &command->places[lua_tointeger(L, LIST + INDEX)];
    lua_pushvalue(L, EVENT);
    if (lua_toboolean(L, LIST + LACKS_SEQUENCE))
        set_number(L, "sequence", place->sequence);
    set_number(L, "position", place->position);
    lua_pushnil(L);
    lua_setmetatable(L, EVENT);
    return 0;
}

static void complete_for_key(lua_State *L)
{
    const char *key = lua_type(L, 2) == LUA_TSTRING ? lua_tostring(L, 2) : "";

    if (strcmp(key, "position") == 0 || strcmp(key, "sequence") == 0)
        pending_table_complete(L, 1);
}

/* __index(event, key) */
static int read_absent(lua_State *L)
{
    complete_for_key(L);
    lua_rawget(L, 1);
    return 1;
}

/* __newindex(event, key, value) */
static int write_absent(lua_State *L)
{
    complete_for_key(L);
    lua_rawset(L, 1);
    return 0;
}

void dispatch_result_register(struct handler_code *code, lua_State *L)
{
    code->pending = LUA_NOREF;
    pending_table_push_metatable(L);
    if (lua_istable(L, -1)) {
        lua_pushlightuserdata(L, code);
        lua_pushcclosure(L, fill, 1);
        lua_setfield(L, -2, "__fill");
        lua_pushcfunction(L, read_absent);
        lua_setfield(L, -2, "__index");
        lua_pushcfunction(L, write_absent);
        lua_setfield(L, -2, "__newindex");
        lua_newtable(L);
        lua_newtable(L);
        lua_pushliteral(L, "k");
        lua_setfield(L, -2, "__mode");
        lua_setmetatable(L, -2);
        code->pending = luaL_ref(L, LUA_REGISTRYINDEX);
    }
    lua_pop(L, 1);
}

bool dispatch_result_may_wait(const struct handler_code *code)
{
    const struct script_probe *probe = code->state->inputs.probe;

    /* A debugger shows the raw members of every local. */
    return code->pending != LUA_NOREF && !code->keeps_events &&
           (probe == NULL || !probe->may_stop);
}

/* --- pushing -------------------------------------------------------------- */

static void set_text(lua_State *L, const char *name, struct text text)
{
    lua_pushlstring(L, text.data, text.len);
    lua_setfield(L, -2, name);
}

static void set_json(lua_State *L, const char *name, struct text json)
{
    struct diag diag;

    if (json.data == NULL)
        return;
    if (json_codec_decode(L, json, name, &diag) != STATUS_OK)
        luaL_error(L, "ctx:dispatch: %s", diag.message);
    lua_setfield(L, -2, name);
}

static void push_event(lua_State *L, const struct aggregate_event *event)
{
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&event->id, id);
    lua_createtable(L, 0, 9);
    set_text(L, "id", text_of(id));
    set_text(L, "aggregate_type", event->aggregate_type);
    set_text(L, "aggregate_id", event->aggregate_id);
    set_text(L, "type", event->type);
    set_json(L, "payload", event->payload);
    set_json(L, "metadata", event->metadata);
    lua_pushinteger(L, event->revision);
    lua_setfield(L, -2, "revision");
    if (event->sequence >= 0)
        set_number(L, "sequence", event->sequence);
    if (event->position >= 0)
        set_number(L, "position", event->position);
}

static void push_command(const struct effects_options *options, lua_State *L,
                         const struct aggregate_event *events, size_t count)
{
    const struct event_store *store = options->aggregates.store;
    struct command *c;
    size_t size = sizeof(*c) + count * sizeof(*c->places);
    char *names;

    for (size_t i = 0; i < count; i++)
        size += strlen(event_store_table(store, events[i].aggregate_type)) + 1;
    c = lua_newuserdata(L, size);
    *c = (struct command){.db = options->later_db, .count = count};
    names = (char *)(c->places + count);
    for (size_t i = 0; i < count; i++) {
        c->places[i] = (struct event_place){.table = names};
        uuid_format(&events[i].id, c->places[i].id);
        names = stpcpy(names,
                       event_store_table(store, events[i].aggregate_type)) +
                1;
    }
}

/* The list of the events is on top of the stack. */
static void make_pending(struct handler_code *code, lua_State *L,
                         const struct aggregate_event *events, size_t count)
{
    const int list = lua_gettop(L), pending = list + 1, command = list + 2;

    lua_rawgeti(L, LUA_REGISTRYINDEX, code->pending);
    push_command(effects_options_of(code->call->effects), L, events, count);
    for (int i = 0; i < (int)count; i++) {
        lua_rawgeti(L, list, i + 1);
        pending_table_push_metatable(L);
        lua_setmetatable(L, -2);
        lua_createtable(L, LACKS_SEQUENCE, 0);
        lua_pushvalue(L, command);
        lua_rawseti(L, -2, COMMAND);
        lua_pushinteger(L, i);
        lua_rawseti(L, -2, INDEX);
        lua_pushboolean(L, events[i].sequence < 0);
        lua_rawseti(L, -2, LACKS_SEQUENCE);
        lua_rawset(L, pending);
    }
    lua_settop(L, list);
    code->buffering = code->call->sql;
}

int dispatch_result_push(struct handler_code *code, lua_State *L,
                         const struct aggregate_outcome *outcome)
{
    if (outcome->rejected) {
        lua_pushnil(L);
        lua_pushlstring(L, outcome->reason.data, outcome->reason.len);
        if (outcome->details.data == NULL)
            return 2;
        lua_newtable(L);
        set_json(L, "details", outcome->details);
        lua_getfield(L, -1, "details");
        lua_remove(L, -2);
        return 3;
    }
    lua_createtable(L, (int)outcome->nevents, 0);
    json_tags_push_array(L);
    lua_setmetatable(L, -2);
    for (size_t i = 0; i < outcome->nevents; i++) {
        push_event(L, &outcome->events[i]);
        lua_rawseti(L, -2, (int)i + 1);
    }
    if (outcome->nevents > 0 && outcome->events->position < 0)
        make_pending(code, L, outcome->events, outcome->nevents);
    return 1;
}
