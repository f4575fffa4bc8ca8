#include "script/call/aggregate_check.h"
#include "script/call/event_renamed.h"
#include "script/vm/lua_call.h"

#include "script/call/upcast.h"
#include "script/value/json_codec.h"

static const struct declaration *find_aggregate(const struct declare_set *set,
                                                struct text name)
{
    for (size_t i = set->count; i < set->total - set->event_types.nlisteners;
         i++)
        if (!set->items[i].by_tags &&
            text_equal(text_of(set->items[i].name), name))
            return &set->items[i];
    return NULL;
}

static const char *check_type(lua_State *L, const struct handler_job *job,
                              const struct declaration *target,
                              struct text type)
{
    const char *name;

    if (handler_code_find(job->code, target, type) != MAP_ABSENT)
        return NULL;
    if (text_equal(type, TEXT_LITERAL(MESSAGE_CLOSED)))
        return lua_pushfstring(L,
                               "the closing event, but aggregate \"%s\" lacks "
                               "closes = true (%s:%d)",
                               target->name, target->file, target->line);
    lua_pushlstring(L, type.data, type.len);
    name = lua_tostring(L, -1);
    return lua_pushfstring(
        L,
        "an event of type \"%s\", but aggregate \"%s\" has no apply "
        "for \"%s\" (%s:%d): every type of its stream needs one",
        name, target->name, name, target->file, target->line);
}

/* Upcasts an event of an older revision, and checks each resulting part. */
static const char *check_older(lua_State *L, const struct handler_job *job,
                               const struct declaration *target,
                               const struct event_type *type,
                               const struct append_event *event)
{
    int parts = lua_gettop(L) + 1;
    const char *wrong = NULL;
    struct diag diag;

    luaL_checkstack(L, 8, NULL);
    if (json_codec_decode(L, event->payload, "payload", &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
    upcast_parts(job->code, L, type, event->revision);
    for (int i = 1; wrong == NULL && i <= (int)lua_objlen(L, parts); i++) {
        struct text part;

        lua_settop(L, parts);
        lua_rawgeti(L, parts, i);
        lua_getfield(L, -1, "type");
        part.data = lua_tolstring(L, -1, &part.len);
        wrong = check_type(L, job, target, part);
    }
    return wrong;
}

static const char *check_event(lua_State *L, const struct handler_job *job,
                               const struct append_event *event)
{
    const struct declare_set *set = job->code->set;
    const struct event_type *type = event_types_find(&set->event_types,
                                                     event->type);
    const struct declaration *target;
    struct diag diag;

    if (event_types_admit(&set->event_types, event->type, event->revision,
                          &diag) != STATUS_OK)
        return lua_pushfstring(L, "%s", diag.message);
    target = find_aggregate(set, event->aggregate_type.data != NULL
                                     ? event->aggregate_type
                                     : text_of(job->call->declaration->name));
    if (target == NULL)
        return NULL;
    if (type == NULL || event_type_age(type, event->revision) == EVENT_CURRENT)
        return check_type(L, job, target, event->type);
    return check_older(L, job, target, type, event);
}

const char *aggregate_check_event(lua_State *L, const struct handler_job *job,
                                  const struct append_event *event)
{
    const char *wrong = check_event(L, job, event);

    return wrong != NULL ? lua_pushfstring(L, "returned %s", wrong) : NULL;
}

struct appending {
    struct handler_job job;
    struct append_event event;
};

static int enter_append(lua_State *L)
{
    const struct appending *a = lua_touserdata(L, 1);
    const char *wrong = check_event(L, &a->job, &a->event);

    return wrong != NULL ? luaL_error(L, "cannot append %s", wrong) : 0;
}

enum status aggregate_check_append(struct handler_code *code,
                                   const struct append_event *event,
                                   struct diag *diag)
{
    const struct declaration *target = find_aggregate(code->set,
                                                      event->aggregate_type);
    const struct event_type *type = event_types_find(&code->set->event_types,
                                                     event->type);
    struct appending a = {{.code = code}, *event};
    struct lua_failure failure;
    bool newest;

    if (target == NULL)
        return STATUS_OK;
    if (type != NULL && !event->has_revision)
        a.event.revision = type->revision;
    newest = type == NULL ||
             event_type_age(type, a.event.revision) == EVENT_CURRENT;
    if (newest && handler_code_find(code, target, event->type) != MAP_ABSENT)
        return STATUS_OK;
    if (newest && type != NULL &&
        event_renamed(code->state, code->set, type, event->payload))
        a.event.revision--;
    if (lua_call_run(code->state, enter_append, &a, &failure) != LUA_CALL_OK)
        return diag_set(diag, STATUS_INVALID, "%s", failure.message);
    return STATUS_OK;
}
