#include "script/call/ctx_effect.h"

#include "base/hash.h"
#include "engine/rows/delivery_name.h"
#include "model/delivery_id.h"
#include "model/effect/effect_note.h"
#include "model/effect/effects.h"
#include "model/sql/handler_sql.h"
#include "script/call/ctx_internal.h"
#include "script/call/ctx_option.h"
#include "script/call/ctx_wait.h"
#include "script/call/dispatch_result.h"
#include "script/call/mistake.h"
#include "script/call/queued.h"
#include "script/call/result_use.h"
#include "script/value/job_options.h"
#include "script/value/json_codec.h"
#include "script/value/json_tags.h"
#include "script/value/value.h"
#include "script/vm/limits.h"
#include "script/vm/lua_call.h"
#include "script/vm/pending_table.h"

#include <stdio.h>

/* --- emit ---------------------------------------------------------------- */

static void push_correlation(struct handler_code *code, lua_State *L)
{
    struct buffer *scratch = &code->scratch;

    buffer_clear(scratch);
    outgoing_correlation(code->call->message, scratch);
    lua_pushlstring(L, scratch->data, scratch->len);
}

/* Pops a value and sets it as the metadata member `name`, unless the script has
 * set that member. */
static void complete(lua_State *L, int metadata, const char *name)
{
    lua_getfield(L, metadata, name);
    if (lua_isnil(L, -1)) {
        lua_pushvalue(L, -2);
        lua_setfield(L, metadata, name);
    }
    lua_pop(L, 2);
}

/* Adds the id and type of the emitting saga to the metadata. */
static void complete_saga(const struct handler_call *call, lua_State *L,
                          int metadata)
{
    if (call->declaration->kind != DECLARATION_SAGA)
        return;
    lua_pushlstring(L, call->key.data, call->key.len);
    complete(L, metadata, "saga_id");
    lua_pushstring(L, call->declaration->name);
    complete(L, metadata, "saga_type");
}

/* Pushes a copy of the script's metadata, completed with the event's origin. */
static void push_metadata(struct handler_code *code, lua_State *L, int options,
                          const char *method)
{
    char id[UUID_TEXT_LEN + 1], parent[TRACEPARENT_SIZE];
    struct text traceparent = outgoing_traceparent(code->call->message, parent);
    int given, copy;

    uuid_format(&code->call->message->id, id);
    lua_getfield(L, options, "metadata");
    given = lua_gettop(L);
    if (!lua_isnil(L, given) &&
        (!lua_istable(L, given) || json_tags_is_list(L, given))) {
        char shown[128];

        value_describe(L, given, shown, sizeof(shown));
        if (lua_istable(L, given))
            (void)snprintf(shown, sizeof(shown), "a list");
        luaL_error(L,
                   "ctx:%s: metadata must be a table with string keys, not %s",
                   method, shown);
    }
    pending_table_complete(L, given);
    lua_newtable(L);
    copy = lua_gettop(L);
    for (lua_pushnil(L); lua_istable(L, given) && lua_next(L, given) != 0;) {
        lua_pushvalue(L, -2);
        lua_insert(L, -2);
        lua_rawset(L, copy);
    }
    lua_settop(L, copy);
    push_correlation(code, L);
    complete(L, copy, "correlation_id");
    lua_pushstring(L, id);
    complete(L, copy, "causation_id");
    complete_saga(code->call, L, copy);
    if (traceparent.data != NULL) {
        lua_pushlstring(L, traceparent.data, traceparent.len);
        complete(L, copy, "traceparent");
    }
}

void ctx_effect_push_metadata(struct handler_code *code, lua_State *L,
                              const char *method)
{
    lua_newtable(L);
    push_metadata(code, L, lua_gettop(L), method);
    lua_remove(L, -2);
}

static void take_time(lua_State *L, struct append_event *event)
{
    struct text time = ctx_option_text(L, 4, "occurred_at");
    struct diag diag;

    event->has_occurred_at = time.data != NULL;
    if (event->has_occurred_at &&
        clock_parse(time, &event->occurred_at, &diag) != STATUS_OK)
        luaL_error(L, "ctx:emit: occurred_at: %s", diag.message);
    event->occurred_nanos = clock_nanos(time);
}

static void take_revision(const struct handler_code *code, lua_State *L,
                          struct append_event *event)
{
    struct diag diag;

    lua_getfield(L, 4, "revision");
    event->has_revision = !lua_isnil(L, -1);
    if (!event->has_revision)
        return;
    if (!value_revision(L, -1, &event->revision))
        luaL_error(L, "ctx:emit: revision must be a whole number from 0");
    if (event_types_admit(&code->set->event_types, event->type, event->revision,
                          &diag) != STATUS_OK)
        luaL_error(L, "ctx:emit: this is %s", diag.message);
}

/* Records the failure of a dispatched command or a listener, so that the
 * running call fails with the same class. */
static void keep_fault(lua_State *L, struct handler_fault *fault,
                       const struct failure *failure)
{
    const char *class = failure != NULL ? failure->reason : "error:";
    size_t len = strcspn(class, ":");

    if (fault->where[0] != '\0' || len >= sizeof(fault->class))
        return;
    lua_call_where(L, fault->where);
    memcpy(fault->class, class, len);
    fault->class[len] = '\0';
    fault->permanent = failure != NULL && failure->permanent;
    fault->waits = failure != NULL && failure->waits;
}

/* Fails the call even if the script catches the error, because the failed
 * command's writes must be rolled back. */
static int raise_failed(struct handler_code *code, lua_State *L,
                        enum status status, const struct failure *failure,
                        struct diag *diag)
{
    if (status == STATUS_FAILED) {
        keep_fault(L, &code->fault, failure);
        diag_set(diag, STATUS_PERMANENT, "ctx:dispatch: %s", failure->reason);
        diag->blame = failure->blame;
    } else if (status == STATUS_REFUSED || status == STATUS_INVALID ||
               status == STATUS_USAGE) {
        keep_fault(L, &code->fault, NULL);
        diag->status = STATUS_PERMANENT;
    } else if (code->fault.where[0] == '\0') {
        lua_call_where(L, code->fault.where);
    }
    return lua_call_raise_host(L, diag);
}

/* Gives the event a deterministic id, because a synchronous listener's
 * idempotency keys derive from it. */
static enum status pin_id(struct handler_code *code, lua_State *L,
                          struct typed_event *event, struct diag *diag)
{
    struct uuid emitter;

    ctx_effect_push_delivery_id(code, L);
    (void)uuid_parse(text_of(lua_tostring(L, -1)), &emitter);
    lua_pop(L, 1);
    if (code->call->key.data != NULL) /* one message can reach several sagas */
        emitter = uuid_v5(&emitter, code->call->key);
    return effects_pin_id(code->call->effects, &emitter, event, diag);
}

static size_t size_of(const struct append_event *event)
{
    return event->type.len + event->key.len + event->payload.len +
           event->metadata.len;
}

static int emit_typed(struct handler_code *code, lua_State *L,
                      const struct append_event *from)
{
    struct effects *effects = code->call->effects;
    struct failure failure = {.permanent = false};
    struct typed_event event;
    struct diag diag;
    enum status status;

    if (effects_make_typed(effects, from, &event, &diag) != STATUS_OK)
        return luaL_error(L, "ctx:emit: %s", diag.message);
    queued_add(code, L, size_of(from));
    ctx_wait_begin(code, L);
    status = effects_pins(effects, from) ? pin_id(code, L, &event, &diag)
                                         : STATUS_OK;
    if (handler_sql_other_done(code->call->sql, status, &diag) != STATUS_OK) {
        ctx_wait_end(code, L);
        return lua_call_raise_host(L, &diag);
    }
    status = effects_deliver(effects, code->call->sql, &event, &failure, &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_FAILED)
        return status == STATUS_OK
                   ? 0
                   : raise_failed(code, L, status, &failure, &diag);
    /* The emitting call fails with the listener's failure class and line. */
    keep_fault(L, &code->fault, &failure);
    diag_set(&diag, STATUS_PERMANENT, "%s",
             failure.reason + strcspn(failure.reason, " ") + 1);
    return lua_call_raise_host(L, &diag);
}

/* ctx:emit(type, payload[, options]) */
int ctx_effect_emit(lua_State *L)
{
    static const char *const names[] = {
        "key", "id",     "metadata", "revision", "occurred_at", "after",
        "at",  "unique", "replace",  "priority", NULL};
    struct handler_code *code = ctx_check(L, "emit");
    struct effects *effects = ctx_option_effects(code, L, "emit");
    struct append_event event = {.expect = APPEND_ANY};
    struct diag diag;

    if (lua_type(L, 2) != LUA_TSTRING)
        return luaL_error(L, "ctx:emit takes the event's type first, not a %s",
                          value_type_name(L, 2));
    lua_settop(L, 4);
    luaL_checkstack(L, 24, NULL);
    ctx_option_check(L, 4, "emit", names);
    if (lua_isnil(L, 3)) {
        lua_newtable(L);
        lua_replace(L, 3);
    }
    event.type.data = lua_tolstring(L, 2, &event.type.len);
    event.key = ctx_option_text(L, 4, "key");
    event.has_id = ctx_option_id(L, 4, "emit", &event.id);
    event.job = job_options_read(L, 4, "ctx:emit");
    take_time(L, &event);
    take_revision(code, L, &event);
    event.payload = ctx_option_json(code, L, 3, "emit", "payload");
    push_metadata(code, L, 4, "emit");
    event.metadata = ctx_option_json(code, L, lua_gettop(L), "emit",
                                     "metadata");
    if (typed_find(&code->set->event_types, event.type) != NULL)
        return emit_typed(code, L, &event);
    if (effects_emit(effects, &event, &diag) != STATUS_OK)
        return luaL_error(L, "ctx:emit: %s", diag.message);
    queued_add(code, L, size_of(&event));
    mistake_check_emit(code, L, event.type);
    return 0;
}

/* ctx:cancel_jobs(unique) */
int ctx_effect_cancel_jobs(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "cancel_jobs");
    struct effects *effects = ctx_option_effects(code, L, "cancel_jobs");
    struct text unique;
    struct diag diag;

    if (lua_type(L, 2) != LUA_TSTRING || lua_gettop(L) != 2)
        return luaL_error(L,
                          "ctx:cancel_jobs takes the unique text of an emit");
    unique.data = lua_tolstring(L, 2, &unique.len);
    if (effects_cancel_jobs(effects, unique, &diag) != STATUS_OK)
        return luaL_error(L, "ctx:cancel_jobs: %s", diag.message);
    queued_add(code, L, unique.len);
    return 0;
}

/* --- dispatch ------------------------------------------------------------- */

static struct text check_text(lua_State *L, int index, const char *what)
{
    struct text text;

    if (lua_type(L, index) != LUA_TSTRING)
        luaL_error(L,
                   "ctx:dispatch takes aggregate, id, command, arguments and "
                   "options: the %s must be text, not a %s",
                   what, value_type_name(L, index));
    text.data = lua_tolstring(L, index, &text.len);
    return text;
}

/* A decision has no id and no command name, so its arguments and options are
 * moved to the places that they have for an aggregate. */
static struct aggregate_command take_target(const struct handler_code *code,
                                            lua_State *L)
{
    struct aggregate_command command = {
        .aggregate = check_text(L, 2, "aggregate")};

    for (size_t i = code->set->count; i < code->set->total; i++) {
        const struct declaration *d = &code->set->items[i];

        if (!d->by_tags || !text_equal(text_of(d->name), command.aggregate))
            continue;
        if (lua_isstring(L, 3) || !lua_isnil(L, 5))
            luaL_error(L,
                       "ctx:dispatch: \"%s\" is a decision, which takes only a "
                       "table of arguments and options",
                       d->name);
        lua_insert(L, 3);
        lua_insert(L, 3);
        return aggregate_decision(command.aggregate);
    }
    command.id = check_text(L, 3, "id");
    command.name = check_text(L, 4, "command");
    return command;
}

static struct delivery_of delivery_of_call(const struct handler_code *code)
{
    const struct handler_call *call = code->call;
    const struct declaration *d = call->declaration;
    const struct delivery_name *stored = effects_delivery_name(call->effects);

    return (struct delivery_of){{declaration_consumer_type(d),
                                 stored != NULL ? stored->text.data : d->name},
                                stored != NULL ? stored->keyed : d->own_key,
                                stored != NULL,
                                call->message,
                                call->key,
                                code->part,
                                stored != NULL ? stored->installation : NULL,
                                d->source};
}

static void note_rejection(struct effects *effects,
                           const struct aggregate_command *command,
                           struct text reason)
{
    const struct text id = command->by_tags ? TEXT_NONE : command->id;
    struct buffer name = BUFFER_EMPTY;

    buffer_append_text(&name, command->aggregate);
    if (!command->by_tags)
        buffer_printf(&name, "." TEXT_FORMAT, TEXT_ARGS(command->name));
    effect_note(effects, NOTE_DISPATCH_REJECTED, buffer_text(&name),
                "the command '%s'%s" TEXT_FORMAT " was rejected: " TEXT_FORMAT,
                name.data, id.len > 0 ? " for " : "", TEXT_ARGS(id),
                TEXT_ARGS(reason));
    buffer_free(&name);
}

static bool wants_events(struct handler_code *code, lua_State *L, int options)
{
    lua_getfield(L, options, "events");
    if (lua_isboolean(L, -1))
        return lua_toboolean(L, -1) != 0;
    if (!lua_isnil(L, -1))
        luaL_error(L, "ctx:dispatch: events must be true or false, not a %s",
                   value_type_name(L, -1));
    return dispatch_result_may_wait(code) ||
           !result_use_caller_only_tests(code, L);
}

/* ctx:dispatch(aggregate, id, command, args[, options]) -> events, or nil,
 * reason[, details] */
int ctx_effect_dispatch(lua_State *L)
{
    static const char *const names[] = {"metadata", "command_id", "events",
                                        NULL};
    struct handler_code *code = ctx_check(L, "dispatch");
    struct effects *effects = ctx_option_effects(code, L, "dispatch");
    const struct delivery_of delivery = delivery_of_call(code);
    bool returns_events, at_once;
    struct aggregate_command command;
    struct aggregate_outcome outcome;
    struct failure failure = {.permanent = false};
    struct text id;
    struct diag diag;
    enum status status;

    lua_settop(L, 6);
    luaL_checkstack(L, 24, NULL);
    command = take_target(code, L);
    command.has_cause = true;
    ctx_option_check(L, 6, "dispatch", names);
    returns_events = wants_events(code, L, 6);
    if (!lua_isnil(L, 5))
        command.args = ctx_option_json(code, L, 5, "dispatch", "args");
    id = ctx_option_text(L, 6, "command_id");
    command.has_command_id = id.data != NULL;
    if (command.has_command_id && !uuid_parse(id, &command.command_id))
        return luaL_error(L, "ctx:dispatch: command_id is not a UUID");
    command.cause = code->call->message->id;
    push_metadata(code, L, 6, "dispatch");
    command.metadata = ctx_option_json(code, L, lua_gettop(L), "dispatch",
                                       "metadata");
    ctx_wait_begin(code, L);
    at_once = returns_events && !dispatch_result_may_wait(code);
    status = effects_dispatch(
        effects, code->call->sql,
        &(struct effects_command){command, at_once, &delivery}, &outcome,
        &failure, &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK)
        return raise_failed(code, L, status, &failure, &diag);
    for (size_t i = 0; i < outcome.ntyped; i++)
        queued_add(code, L, size_of(&outcome.typed[i]));
    if (outcome.rejected)
        note_rejection(effects, &command, outcome.reason);
    if (returns_events || outcome.rejected)
        return dispatch_result_push(code, L, &outcome);
    lua_pushboolean(L, 1);
    return 1;
}

/* --- state --------------------------------------------------------------- */

/* ctx:state(aggregate, id) -> state, or nil for a stream without events */
int ctx_effect_state(lua_State *L)
{
    struct handler_code *code = ctx_check(L, "state");
    struct effects *effects = ctx_option_effects(code, L, "state");
    struct text aggregate, id, json;
    struct diag diag;
    enum status status;

    aggregate.data = luaL_checklstring(L, 2, &aggregate.len);
    id.data = luaL_checklstring(L, 3, &id.len);
    luaL_checkstack(L, 24, NULL);
    ctx_wait_begin(code, L);
    status = effects_state(effects, code->call->sql, aggregate, id, &json,
                           &diag);
    ctx_wait_end(code, L);
    if (status != STATUS_OK) {
        diag_wrap(&diag, "ctx:state");
        return raise_failed(code, L,
                            status == STATUS_FAILED ? STATUS_REFUSED : status,
                            NULL, &diag);
    }
    if (json.data == NULL)
        lua_pushnil(L);
    else if (json_codec_decode(L, json, "state", &diag) != STATUS_OK)
        return luaL_error(L, "ctx:state: %s", diag.message);
    return 1;
}

/* --- delivery id --------------------------------------------------------- */

void ctx_effect_push_delivery_id(struct handler_code *code, lua_State *L)
{
    const struct handler_call *call = code->call;
    const struct uuid *given;
    struct delivery_of delivery;
    char text[UUID_TEXT_LEN + 1];
    struct uuid id;

    if (call->effects == NULL) {
        lua_pushnil(L);
        return;
    }
    delivery = delivery_of_call(code);
    given = effects_scope(call->effects)->delivery_id;
    id = given != NULL ? *given : delivery_id_of(&delivery, &code->scratch);
    uuid_format(&id, text);
    lua_pushlstring(L, text, UUID_TEXT_LEN);
}
