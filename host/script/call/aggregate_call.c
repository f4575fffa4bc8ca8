#include "script/call/aggregate_call.h"

#include "base/clock.h"
#include "model/empty_lists.h"
#include "script/call/aggregate_check.h"
#include "script/call/ctx.h"
#include "script/call/decision_call.h"
#include "script/call/event_check.h"
#include "script/call/handler_parts.h"
#include "script/call/member_watch.h"
#include "script/call/mistake.h"
#include "script/call/returned.h"
#include "script/value/declared_value.h"
#include "script/value/json_codec.h"
#include "script/value/json_tags.h"
#include "script/value/native.h"
#include "script/value/value.h"
#include "script/vm/pending_table.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* Pushes the state of the job's slot. */
static void push_state(lua_State *L, const struct handler_job *job)
{
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_slots(job));
    lua_rawgeti(L, -1, (int)job->slot + 1);
    lua_remove(L, -2);
}

/* --- apply
 * --------------------------------------------------------------------------------
 */

/* Pushes the `apply` function for the event's type. */
static void push_apply(lua_State *L, const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    int64_t at = handler_code_find(job->code, d, job->type);

    if (at == MAP_ABSENT) {
        lua_pushlstring(L, job->type.data, job->type.len);
        luaL_error(L,
                   "%s:%d: aggregate \"%s\" has no apply for \"%s\": every "
                   "type of its stream needs one",
                   d->file, d->line, d->name, lua_tostring(L, -1));
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->handlers[at]);
}

static int apply_part(lua_State *L, struct handler_job *job)
{
    char where[LIMITS_TEXT_SIZE], shown[128];
    int first = lua_gettop(L) + 1;
    bool one, with_args = false;

    if (job->call->query != NULL) {
        int64_t at = handler_code_find(job->code, job->call->declaration,
                                       job->type);

        if (at == MAP_ABSENT)
            return 0;
        with_args = !handler_run_code(job)->omits_args[at];
    }
    push_apply(L, job);
    push_state(L, job);
    handler_parts_push_event(L, job);
    if (job->call->query != NULL && !decision_call_matches(L, job))
        return 0;
    if (with_args) {
        decision_call_push_args(L);
        member_watch_arguments(job->code, L, 0);
    }
    lua_call(L, with_args ? 3 : 2, LUA_MULTRET);
    one = returned_one(L, first, shown, sizeof(shown));
    if (one && lua_isnil(L, -1)) /* `apply` changed the state in place */
        return 0;
    if (one && lua_istable(L, -1) && native_kind(L, first) == NATIVE_NONE) {
        handler_run_fill(L, job);
        return 0;
    }
    if (one)
        value_describe(L, -1, shown, sizeof(shown));
    push_apply(L, job);
    handler_run_where(L, lua_gettop(L), where, sizeof(where));
    failure_set(job->failure, false, "state",
                "%s: apply returned %s; change the state and return nothing, "
                "or return a new state",
                where, shown);
    return handler_run_fail(job);
}

int aggregate_call_enter_apply(lua_State *L)
{
    struct handler_job *job = lua_touserdata(L, 1);

    handler_parts_each(L, job, false, apply_part);
    handler_run_tag_lists(L, job);
    return 0;
}

enum status aggregate_call_apply(void *self, const struct handler_call *call,
                                 size_t slot, struct failure *failure)
{
    struct arena tags = ARENA_EMPTY;
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .slot = slot,
        .needs_all = call->query == NULL,
        .arena = &tags,
    };
    enum status status = handler_run(self, ENTRY_APPLY_EVENT, &job, NULL);

    arena_free(&tags);
    return status;
}

/* --- command: its ctx
 * ------------------------------------------------------------------------------
 */

static const char *const CTX_NAMES[] = {"now", "metadata", "command_id", "log",
                                        NULL};

static int ctx_unknown(lua_State *L)
{
    const char *key = value_name(L, 2);
    const char *near = text_nearest(key, CTX_NAMES);

    if (near != NULL)
        return luaL_error(L,
                          "the ctx of a command has no \"%s\"; did you mean "
                          "\"%s\"?",
                          key, near);
    return luaL_error(
        L,
        "the ctx of a command has no \"%s\": a command decides on its "
        "aggregate alone, and has only now, metadata, command_id and log",
        key);
}

void aggregate_call_register(struct handler_code *code, lua_State *L)
{
    lua_newtable(L);
    code->aggregate_slots = luaL_ref(L, LUA_REGISTRYINDEX);
    lua_createtable(L, 0, 2);
    lua_pushcfunction(L, ctx_unknown);
    lua_setfield(L, -2, "__index");
    lua_pushliteral(L, "moontide.ctx");
    lua_setfield(L, -2, "__metatable");
    code->command_metatable = luaL_ref(L, LUA_REGISTRYINDEX);
}

static void push_json(lua_State *L, struct text json, const char *root)
{
    struct diag diag;

    if (json_codec_decode_narrow(L, json, root, &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
}

static void push_metadata(lua_State *L, const struct handler_command *command)
{
    if (command->metadata.data != NULL)
        push_json(L, command->metadata, "metadata");
    else
        lua_newtable(L);
}

static void push_ctx(lua_State *L, const struct handler_job *job)
{
    lua_createtable(L, 0, 4);
    push_metadata(L, job->command);
    lua_setfield(L, -2, "metadata");
    lua_pushlstring(L, job->command->id.data, job->command->id.len);
    lua_setfield(L, -2, "command_id");
    ctx_push_shared(job->code, L); /* `now` and `log`, as in every ctx */
    lua_rawgeti(L, LUA_REGISTRYINDEX, job->code->command_metatable);
    lua_setmetatable(L, -2);
    job->code->context = lua_topointer(L, -1);
}

/* --- command: its decision ------------------------------------------------ */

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

    push_metadata(L, command);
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

/* Converts the event on top of the stack, without popping it. */
static void take_event(lua_State *L, struct handler_job *job,
                       struct append_event *out)
{
    int event = lua_gettop(L);
    const char *stranger, *wrong;
    struct diag diag;

    *out = (struct append_event){.revision = 0};
    luaL_checkstack(L, 16, NULL);
    if (lua_istable(L, event))
        out->type = take_string(L, job, event, "type");
    if (job->failed)
        return;
    if (out->type.data == NULL) {
        bad_decision(L, job,
                     "returned a value that is not an event; create events "
                     "with moontide.event(type, payload)");
        return;
    }
    stranger = returned_stranger(L, event, returned_event_names);
    if (stranger != NULL) {
        bad_decision(
            L, job,
            lua_pushfstring(
                L, "returned an event with %s, which is not an event field",
                stranger));
        return;
    }
    lua_getfield(L, event, "payload");
    if (lua_isnil(L, -1)) {
        lua_newtable(L);
        lua_replace(L, -2);
    }
    out->payload = take_json(L, job, "payload");
    if (!job->failed)
        take_options(L, job, event, out);
    if (!job->failed)
        out->metadata = take_metadata(L, job, event);
    if (!job->failed)
        empty_lists_fix_events(&job->code->set->event_types, out, 1,
                               job->arena);
    if (!job->failed &&
        event_check(job->code->state, job->code->set, out, &diag) != STATUS_OK)
        bad_decision(L, job,
                     lua_pushfstring(
                         L,
                         "returned an event that does not match its type: %s",
                         diag.message));
    if (job->failed)
        return;
    wrong = aggregate_check_event(L, job, out);
    if (wrong != NULL)
        bad_decision(L, job, wrong);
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
        take_event(L, job, &decision->events[i]);
        lua_settop(L, list);
    }
    decision->count = count;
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

/* Converts the command's results, which start at index `first`. A second value
 * is refused, because `return nil, "why"` would otherwise accept the
 * command. */
static int take_decision(lua_State *L, struct handler_job *job, int first)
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

/* Returns the command's declared arguments, or NULL. */
static const struct declaration_field *
declared_arguments(const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;

    for (size_t i = 0; i < d->ncommands; i++)
        if (d->arguments[i].name != NULL &&
            text_equal(d->commands[i], job->command->name))
            return &d->arguments[i];
    return NULL;
}

bool aggregate_call_push_arguments(lua_State *L, struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    const struct declaration_field *record = declared_arguments(job);
    const struct text args = job->command->args;
    struct diag diag;

    if (record == NULL) {
        push_json(L, args, "args");
        return true;
    }
    if (event_check_record(job->code->state, record, args, &diag) !=
        STATUS_OK) {
        failure_set(job->failure, true, "error", "%s '%s': %s",
                    d->by_tags ? "decision" : "command",
                    d->by_tags ? d->name
                               : d->commands[record - d->arguments].data,
                    diag.message);
        job->failed = true;
        return false;
    }
    if (json_codec_decode(L, args, "args", &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
    declared_value_convert(L, record->inner, record->ninner,
                           job->code->state->inputs.strict);
    member_watch_arguments(job->code, L, (size_t)(record - d->arguments));
    return true;
}

int aggregate_call_enter_command(lua_State *L)
{
    struct handler_job *job = lua_touserdata(L, 1);
    int first = lua_gettop(L) + 1;

    /* If the arguments cannot be decoded, report the command as invalid instead
     * of as a script error. */
    job->decision->invalid = true;
    if (!aggregate_call_push_arguments(L, job))
        return 0;
    push_ctx(L, job);
    job->decision->invalid = false;
    if (job->asks_query) {
        lua_pop(L, 1);
        decision_call_query(L, job);
        return 0;
    }
    push_state(L, job);
    lua_insert(L, first);
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_command(job));
    lua_insert(L, first);
    job->code->lost_rejection[0] = '\0';
    lua_call(L, 3, LUA_MULTRET);
    (void)take_decision(L, job, first);
    mistake_check_command(job);
    return 0;
}

/* The search for empty lists cannot be interrupted, so it comes before the
 * timed call. A decision's query passes the result on to `apply`. */
static enum status run_command(void *self, struct handler_job job)
{
    const struct declaration_field *record = declared_arguments(&job);
    struct handler_command command = *job.command;

    if (record != NULL)
        command.args = empty_lists_fix(record->inner, record->ninner,
                                       command.args, job.arena);
    job.command = &command;
    return handler_run(self, ENTRY_COMMAND, &job, NULL);
}

enum status aggregate_call_query(void *self, const struct handler_call *call,
                                 const struct handler_command *command,
                                 struct arena *arena,
                                 struct handler_decision *decision,
                                 struct failure *failure)
{
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .command = command,
        .decision = decision,
        .asks_query = true,
        .arena = arena,
    };

    return run_command(self, job);
}

enum status aggregate_call_command(void *self, const struct handler_call *call,
                                   size_t slot,
                                   const struct handler_command *command,
                                   struct arena *arena,
                                   struct handler_decision *decision,
                                   struct failure *failure)
{
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .slot = slot,
        .command = command,
        .decision = decision,
        .arena = arena,
    };

    return run_command(self, job);
}
