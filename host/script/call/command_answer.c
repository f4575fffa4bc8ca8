#include "script/call/command_answer.h"

#include "base/clock.h"
#include "model/empty_lists.h"
#include "model/typed/typed_emit.h"
#include "script/call/aggregate_call.h"
#include "script/call/aggregate_check.h"
#include "script/call/event_check.h"
#include "script/call/returned.h"
#include "script/value/job_options.h"
#include "script/value/json_codec.h"
#include "script/value/json_tags.h"
#include "script/value/native.h"
#include "script/value/value.h"
#include "script/vm/pending_table.h"

#include <stdio.h>

static const char *const TYPED_NAMES[] = {
    "type",     "payload",     "id",    "key", "metadata",
    "revision", "occurred_at", "after", "at",  "unique",
    "replace",  "priority",    NULL};

static int bad_decision(lua_State *L, struct handler_job *job, const char *what)
{
    const struct declaration *d = job->call->declaration;
    char where[LIMITS_TEXT_SIZE];

    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_command(job));
    handler_run_where(L, lua_gettop(L), where, sizeof(where));
    failure_set(job->failure, false, "error", "%s: %s \"%.*s\" %s", where,
                d->by_tags ? "decision" : "command",
                TEXT_ARGS(d->by_tags ? text_of(d->name) : job->command->name),
                what);
    return handler_run_fail(job);
}

/* Pops a value and returns its JSON. The result's .data is NULL if the job has
 * failed. */
static struct text take_json(lua_State *L, struct handler_job *job,
                             const char *root)
{
    struct buffer *scratch = &job->code->scratch;
    struct diag diag;

    buffer_clear(scratch);
    if (json_codec_encode(L, lua_gettop(L), root, scratch, &diag) !=
        STATUS_OK) {
        bad_decision(L, job, diag.message);
        return TEXT_NONE;
    }
    lua_pop(L, 1);
    return arena_copy(job->arena, buffer_text(scratch));
}

static struct text take_string(lua_State *L, struct handler_job *job, int event,
                               const char *key)
{
    struct text text = TEXT_NONE;

    lua_getfield(L, event, key);
    if (lua_type(L, -1) == LUA_TSTRING) {
        text.data = lua_tolstring(L, -1, &text.len);
        text = arena_copy(job->arena, text);
    } else if (!lua_isnil(L, -1)) {
        bad_decision(L, job,
                     lua_pushfstring(
                         L, "returned an event whose %s is a %s, not a string",
                         key, value_type_name(L, -1)));
    }
    lua_settop(L, event);
    return text;
}

/* Pops a table and copies its members into the table below it. */
static void merge(lua_State *L)
{
    int from = lua_gettop(L);

    pending_table_complete(L, from);
    lua_pushnil(L);
    while (lua_next(L, from) != 0) {
        lua_pushvalue(L, -2);
        lua_insert(L, -2);
        lua_rawset(L, from - 1);
    }
    lua_pop(L, 1);
}

static void set_text(lua_State *L, const char *key, struct text value,
                     bool always)
{
    lua_getfield(L, -1, key);
    if (always || lua_isnil(L, -1)) {
        lua_pushlstring(L, value.data, value.len);
        lua_setfield(L, -3, key);
    }
    lua_pop(L, 1);
}

/* Merges the command's metadata, the correlation and causation ids, and the
 * event's own metadata. */
static struct text take_metadata(lua_State *L, struct handler_job *job,
                                 int event)
{
    const struct handler_command *command = job->command;

    aggregate_call_push_metadata(L, command);
    set_text(L, "correlation_id", command->cause, false);
    set_text(L, "causation_id", command->cause, true);
    lua_getfield(L, event, "metadata");
    if (lua_isnil(L, -1)) {
        lua_pop(L, 1);
    } else if (lua_istable(L, -1) && !json_tags_is_list(L, -1)) {
        merge(L);
    } else {
        char shown[128];

        value_describe(L, -1, shown, sizeof(shown));
        if (lua_istable(L, -1))
            (void)snprintf(shown, sizeof(shown), "a list");
        lua_settop(L, event);
        bad_decision(L, job,
                     lua_pushfstring(L,
                                     "returned an event whose metadata is %s, "
                                     "not a table with string keys",
                                     shown));
        return TEXT_NONE;
    }
    return take_json(L, job, "metadata");
}

static void take_revision(lua_State *L, struct handler_job *job, int event,
                          struct append_event *out)
{
    lua_getfield(L, event, "revision");
    out->has_revision = !lua_isnil(L, -1);
    if (out->has_revision && !value_revision(L, -1, &out->revision))
        bad_decision(
            L, job,
            "returned an event whose revision is not a whole number from 0");
    lua_settop(L, event);
}

static void take_options(lua_State *L, struct handler_job *job, int event,
                         struct append_event *out)
{
    struct text id = take_string(L, job, event, "id");
    struct text at = take_string(L, job, event, "occurred_at");
    struct diag diag;

    out->aggregate_type = take_string(L, job, event, "aggregate_type");
    out->aggregate_id = take_string(L, job, event, "aggregate_id");
    if (out->aggregate_id.data == NULL)
        out->aggregate_id = take_string(L, job, event, "key");
    take_revision(L, job, event, out);
    out->has_id = id.data != NULL;
    if (out->has_id && !uuid_parse(id, &out->id))
        bad_decision(L, job, "returned an event whose id is not a UUID");
    out->has_occurred_at = at.data != NULL;
    if (out->has_occurred_at &&
        clock_parse(at, &out->occurred_at, &diag) != STATUS_OK)
        bad_decision(
            L, job,
            "returned an event whose occurred_at is not an RFC 3339 time");
}

/* Returns false, and fails the job, if the event has an unknown member. */
static bool check_members(lua_State *L, struct handler_job *job, int event,
                          bool typed)
{
    const char *stranger = returned_stranger(
        L, event, typed ? TYPED_NAMES : returned_event_names);
    const char
        *format = "returned an event with %s, which is not an event field";

    if (stranger == NULL)
        return true;
    if (typed)
        format =
            "returned a typed event with %s, which is not one of its fields";
    else if (returned_stranger(L, event, TYPED_NAMES) == NULL)
        format = "returned an event with %s, which applies only to typed "
                 "events; declare the type with store = \"typed\", or omit the "
                 "option";
    bad_decision(L, job, lua_pushfstring(L, format, stranger));
    return false;
}

static void refuse_mismatch(lua_State *L, struct handler_job *job,
                            const struct diag *diag)
{
    bad_decision(
        L, job,
        lua_pushfstring(L, "returned an event that does not match its type: %s",
                        diag->message));
}

static void add_logged(lua_State *L, struct handler_job *job,
                       struct append_event *out)
{
    struct handler_decision *decision = job->decision;
    const char *wrong;
    struct diag diag;

    empty_lists_fix_events(&job->code->set->event_types, out, 1, job->arena);
    if (event_check(job->code->state, job->code->set, out, &diag) !=
        STATUS_OK) {
        refuse_mismatch(L, job, &diag);
        return;
    }
    wrong = aggregate_check_event(L, job, out);
    if (wrong != NULL)
        bad_decision(L, job, wrong);
    else
        decision->events[decision->count++] = *out;
}

/* A decision has no aggregate, so its events have no default key. */
static void add_typed(lua_State *L, struct handler_job *job, int event,
                      struct append_event *out)
{
    const struct event_types *types = &job->code->set->event_types;
    const struct handler_call *call = job->call;
    struct handler_decision *decision = job->decision;
    struct diag diag;

    out->key = out->aggregate_id; /* take_options has read `key` into it */
    out->aggregate_id = TEXT_NONE;
    if (out->key.data == NULL && !call->declaration->by_tags)
        out->key = arena_copy(job->arena, call->key);
    if (!out->has_occurred_at)
        out->occurred_at = call->message->occurred_at;
    out->occurred_nanos = clock_nanos(
        take_string(L, job, event, "occurred_at"));
    out->job = job_options_read(
        L, event, lua_pushfstring(L, "the returned %s", out->type.data));
    out->job.unique = arena_copy(job->arena, out->job.unique);
    if (typed_emit_check(types, job->code->state->inputs.strict, out,
                         job->code->payload, &diag) != STATUS_OK) {
        refuse_mismatch(L, job, &diag);
        return;
    }
    decision->typed = arena_grow(job->arena, decision->typed, decision->ntyped,
                                 sizeof(*out));
    decision->typed[decision->ntyped++] = *out;
    decision->synchronous |= typed_has_listener(
        types, typed_find(types, out->type), DELIVERY_SYNC);
}

/* Adds the event on top of the stack to the decision, without popping it. */
static void take_event(lua_State *L, struct handler_job *job)
{
    int event = lua_gettop(L);
    struct append_event out = {.revision = 0};
    bool typed;

    luaL_checkstack(L, 16, NULL);
    if (lua_istable(L, event))
        out.type = take_string(L, job, event, "type");
    if (job->failed)
        return;
    if (out.type.data == NULL) {
        bad_decision(L, job,
                     "returned a value that is not an event; create events "
                     "with moontide.event(type, payload)");
        return;
    }
    typed = typed_find(&job->code->set->event_types, out.type) != NULL;
    if (!check_members(L, job, event, typed))
        return;
    lua_getfield(L, event, "payload");
    if (lua_isnil(L, -1)) {
        lua_newtable(L);
        lua_replace(L, -2);
    }
    out.payload = take_json(L, job, "payload");
    if (!job->failed)
        take_options(L, job, event, &out);
    if (!job->failed)
        out.metadata = take_metadata(L, job, event);
    if (!job->failed && typed)
        add_typed(L, job, event, &out);
    else if (!job->failed)
        add_logged(L, job, &out);
}

static int take_events(lua_State *L, struct handler_job *job)
{
    struct handler_decision *decision = job->decision;
    int list = lua_gettop(L);
    size_t count = lua_objlen(L, list);
    size_t members = 0;

    lua_pushnil(L);
    while (lua_next(L, list) != 0) {
        members++;
        lua_pop(L, 1);
    }
    if (members != count)
        return bad_decision(L, job,
                            "returned a table that is not a list of events; "
                            "return { moontide.event(type, payload) }");
    decision->events = arena_alloc(job->arena,
                                   count * sizeof(*decision->events) + 1);
    for (size_t i = 0; i < count && !job->failed; i++) {
        lua_rawgeti(L, list, (int)i + 1);
        take_event(L, job);
        lua_settop(L, list);
    }
    return 0;
}

static int take_rejection(lua_State *L, struct handler_job *job)
{
    struct handler_decision *decision = job->decision;
    int box = lua_gettop(L);

    decision->rejected = true;
    native_push_value(L, box);
    decision->reason.data = lua_tolstring(L, -1, &decision->reason.len);
    decision->reason = arena_copy(job->arena, decision->reason);
    lua_rawgeti(L, box, 2);
    if (lua_isnil(L, -1))
        return 0;
    decision->details = take_json(L, job, "details");
    if ((int64_t)decision->details.len > job->code->payload)
        return bad_decision(L, job,
                            lua_pushfstring(L,
                                            "rejects with details of %d bytes, "
                                            "and limits.payload allows %d",
                                            (int)decision->details.len,
                                            (int)job->code->payload));
    return 0;
}

/* A second value is refused, because `return nil, "why"` would otherwise accept
 * the command. */
int command_answer_take(lua_State *L, struct handler_job *job, int first)
{
    char shown[128];

    for (int i = first + 1; i <= lua_gettop(L); i++)
        if (!lua_isnil(L, i))
            return bad_decision(L, job,
                                "returned several values; return one of: "
                                "moontide.reject(reason), a list of "
                                "moontide.event(type, payload), or nothing");
    lua_settop(L, first);
    if (lua_isnil(L, -1))
        return 0;
    if (native_kind(L, lua_gettop(L)) == NATIVE_REJECT)
        return take_rejection(L, job);
    if (lua_istable(L, -1)) {
        lua_getfield(L, -1, "type");
        if (lua_isnil(L, -1)) {
            lua_pop(L, 1);
            return take_events(L, job);
        }
        lua_pop(L, 1); /* one event, not a list */
        lua_createtable(L, 1, 0);
        lua_insert(L, -2);
        lua_rawseti(L, -2, 1);
        return take_events(L, job);
    }
    value_describe(L, -1, shown, sizeof(shown));
    return bad_decision(
        L, job,
        lua_pushfstring(L,
                        "returned %s; return moontide.reject(reason), a list "
                        "of moontide.event(type, payload), or nothing",
                        shown));
}
