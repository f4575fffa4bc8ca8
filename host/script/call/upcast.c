#include "script/call/upcast.h"

#include "script/call/returned.h"
#include "script/value/declared_value.h"
#include "script/value/int64.h"
#include "script/value/json_codec.h"
#include "script/value/json_tags.h"
#include "script/value/native.h"
#include "script/value/value.h"
#include "script/vm/lua_call.h"

#include <stdio.h>
#include <string.h>

/* Maximum depth of nested event splits. A deeper chain is treated as a
 * cycle. */
#define DEPTH_MAX 16

static int refuse(lua_State *L, const struct event_type *type, int revision,
                  const char *what)
{
    return luaL_error(L, "%s:%d: event type \"%s\": upcast[%d] %s", type->file,
                      type->line, type->name, revision - 1, what);
}

/* Whether the top value is a valid result of an upcast step. A boolean is
 * refused, because it usually comes from a comparison or `and` by mistake. */
static bool is_payload(lua_State *L)
{
    int64_t integer;

    switch (lua_type(L, -1)) {
    case LUA_TTABLE: {
        enum native_kind kind = native_kind(L, lua_gettop(L));

        return kind == NATIVE_NONE || kind == NATIVE_SPLIT;
    }
    case LUA_TSTRING:
    case LUA_TNUMBER:
        return true;
    case LUA_TLIGHTUSERDATA:
        return lua_touserdata(L, -1) == NULL;
    default:
        return int64_read(L, lua_gettop(L), &integer) == INT64_VALUE;
    }
}

/* Pushes and returns a description of the top value. */
static const char *shown(lua_State *L)
{
    char text[128];

    value_describe(L, -1, text, sizeof(text));
    lua_pushstring(L, text);
    return lua_tostring(L, -1);
}

static bool may_become(const struct event_type *type, struct text name)
{
    for (size_t i = 0; i < type->ninto; i++)
        if (text_equal(type->into[i], name))
            return true;
    return text_equal(text_of(type->name), name);
}

static bool has_field(const struct event_type *type, const char *name)
{
    for (size_t i = 0; i < type->nfields; i++)
        if (strcmp(type->fields[i].name, name) == 0)
            return true;
    return false;
}

/* Whether the top value is an event that this type may split into, or a list
 * that starts with such an event. Always false if the type declares a `payload`
 * field, because its payloads can look like events. */
static bool is_part(lua_State *L, const struct event_type *type)
{
    int top = lua_gettop(L);
    bool is = false;
    struct text name;

    if (!lua_istable(L, top) || native_kind(L, top) != NATIVE_NONE)
        return false;
    lua_rawgeti(L, top, 1);
    if (lua_isnil(L, -1))
        lua_pop(L, 1);
    if (returned_is_event(L, lua_gettop(L))) {
        lua_getfield(L, -1, "type");
        name.data = lua_tolstring(L, -1, &name.len);
        is = may_become(type, name) && !has_field(type, "payload");
    }
    lua_settop(L, top);
    return is;
}

/* Replaces the payload on top of the stack with the result of one step. */
static void run_step(struct handler_code *code, lua_State *L,
                     const struct event_type *type, int revision)
{
    int step = code->set->steps[type->index][revision - type->oldest];
    int first = lua_gettop(L) + 1;
    char several[32];
    bool one;

    lua_rawgeti(L, LUA_REGISTRYINDEX, step);
    lua_pushvalue(L, -2);
    lua_call(L, 1, LUA_MULTRET);
    one = returned_one(L, first, several, sizeof(several));
    if (one && lua_isnil(L, -1)) {
        lua_pop(L, 1); /* the step changed the payload in place */
        return;
    }
    if (!one || !is_payload(L))
        refuse(L, type, revision + 1,
               lua_pushfstring(L,
                               "returned %s; change the payload and return "
                               "nothing, or return a new payload",
                               one ? shown(L) : several));
    if (!lua_rawequal(L, -1, -2) && is_part(L, type))
        refuse(L, type, revision + 1,
               "returned a moontide.event, which would be used as the payload; "
               "return the payload alone, or moontide.split { "
               "moontide.event(...) }");
    lua_remove(L, -2);
}

/* Runs the steps up to the newest revision, or until one splits the event.
 * Returns the revision reached. */
static int run_steps(struct handler_code *code, lua_State *L,
                     const struct event_type *type, int revision, bool *split)
{
    *split = false;
    while (revision < type->revision && !*split) {
        run_step(code, L, type, revision++);
        *split = native_kind(L, lua_gettop(L)) == NATIVE_SPLIT;
    }
    return revision;
}

void upcast_payload(struct handler_code *code, lua_State *L,
                    const struct event_type *type, int revision)
{
    bool split;

    luaL_checkstack(L, 4, NULL);
    revision = run_steps(code, L, type, revision, &split);
    if (split)
        refuse(L, type, revision,
               "splits the event; name the types of its parts, as in into = { "
               "\"a.Type\" }");
}

/* Pops a payload and appends it as a part. */
static void add_part(lua_State *L, int parts, struct text name, int revision)
{
    lua_createtable(L, 0, 3);
    lua_insert(L, -2);
    lua_setfield(L, -2, "payload");
    lua_pushlstring(L, name.data, name.len);
    lua_setfield(L, -2, "type");
    lua_pushinteger(L, revision);
    lua_setfield(L, -2, "revision");
    lua_rawseti(L, parts, (int)lua_objlen(L, parts) + 1);
}

/* The type and revision of one part given to moontide.split. */
struct part {
    struct text name;
    int revision;
};

static const char *const part_names[] = {"type", "payload", "revision", NULL};

/* A part with an unknown newer revision is treated like a stored event of that
 * revision: it waits for a script that declares it. */
static void refuse_revision(struct handler_code *code, lua_State *L,
                            const struct event_type *type, int revision)
{
    struct failure failure;
    struct diag diag;
    const char *text;

    event_type_refuse(type, revision, "is produced by a split", &failure);
    text = strchr(failure.reason, ':');
    (void)snprintf(code->fault.class, sizeof(code->fault.class), "%.*s",
                   (int)(text - failure.reason), failure.reason);
    code->fault.waits = failure.waits;
    diag_set(&diag, STATUS_PERMANENT, "%s", text + 2);
    lua_call_raise_host(L, &diag);
}

/* Replaces the part on top of the stack with its payload. */
static struct part take_part(struct handler_code *code, lua_State *L,
                             const struct event_type *from, int reached)
{
    const struct event_type *type;
    struct part part = {.revision = 0};
    int at = lua_gettop(L);
    const char *stranger;

    if (!lua_istable(L, at))
        refuse(L, from, reached,
               "splits the event into something other than a list of "
               "moontide.event(type, payload)");
    stranger = returned_stranger(L, at, part_names);
    if (stranger != NULL)
        refuse(L, from, reached,
               lua_pushfstring(
                   L,
                   "returned a part with %s; a part has type, payload and "
                   "revision, and inherits the rest from the stored event",
                   stranger));
    lua_getfield(L, at, "type");
    if (lua_type(L, -1) != LUA_TSTRING)
        refuse(L, from, reached, "returned a part without a type");
    part.name.data = lua_tolstring(L, -1, &part.name.len);
    if (!may_become(from, part.name))
        refuse(L, from, reached,
               lua_pushfstring(
                   L,
                   "returned a part of type \"%s\", which is not in its `into`",
                   part.name.data));
    type = event_types_find(&code->set->event_types, part.name);
    if (type == from)
        part.revision = reached;
    else if (type != NULL)
        part.revision = type->revision;
    lua_getfield(L, at, "revision");
    if (!lua_isnil(L, -1) && !value_revision(L, -1, &part.revision))
        refuse(L, from, reached,
               "returned a part whose revision is not a whole number from 0");
    if (type == from && part.revision < reached)
        refuse(L, from, reached,
               "returned a part of its own type with an older revision");
    lua_getfield(L, at, "payload");
    if (lua_isnil(L, -1)) {
        lua_newtable(L);
        lua_replace(L, -2);
    }
    /* the name lives as long as the part's table, which the list holds */
    lua_replace(L, at);
    lua_settop(L, at);
    return part;
}

static void expand(struct handler_code *code, lua_State *L, int parts,
                   struct part part, int depth)
{
    const struct event_type *type = event_types_find(&code->set->event_types,
                                                     part.name);
    bool split = false;
    int list;

    luaL_checkstack(L, 12, "too many splits");
    if (type != NULL) {
        enum event_age age = event_type_age(type, part.revision);

        if (age == EVENT_NEWER || age == EVENT_UNKNOWN)
            refuse_revision(code, L, type, part.revision);
        part.revision = run_steps(code, L, type, part.revision, &split);
    }
    if (!split) {
        upcast_convert(code, L, part.name, false);
        add_part(L, parts, part.name, part.revision);
        return;
    }
    if (depth >= DEPTH_MAX)
        refuse(L, type, part.revision, "splits in a cycle");
    native_push_value(L, lua_gettop(L));
    list = lua_gettop(L);
    for (int i = 1; i <= (int)lua_objlen(L, list); i++) {
        struct part inner;

        lua_rawgeti(L, list, i);
        inner = take_part(code, L, type, part.revision);
        expand(code, L, parts, inner, depth + 1);
    }
    lua_settop(L, list - 2); /* the list and its box */
}

void upcast_parts(struct handler_code *code, lua_State *L,
                  const struct event_type *type, int revision)
{
    const struct part part = {text_of(type->name), revision};
    int payload = lua_gettop(L);

    lua_newtable(L);
    lua_insert(L, payload);
    expand(code, L, payload, part, 0);
}

void upcast_convert(const struct handler_code *code, lua_State *L,
                    struct text name, bool strict)
{
    const struct event_type *type;

    if (!strict && !json_tags_get(L)->wide)
        return;
    type = event_types_find(&code->set->event_types, name);
    if (type != NULL)
        declared_value_convert(L, type->fields, type->nfields, strict);
}
