#include "model/effect/effects.h"

#include "base/map.h"
#include "base/memory.h"
#include "base/refusal.h"
#include "engine/rows/deadline.h"
#include "engine/rows/delivery_name.h"
#include "model/aggregate/aggregate_state.h"
#include "model/cause.h"
#include "model/effect/chain_watch.h"
#include "model/effect/command_emit.h"
#include "model/effect/effect_note.h"
#include "model/effect/effect_tally.h"
#include "model/effect/read_ahead.h"
#include "model/empty_lists.h"
#include "model/typed/typed_emit.h"
#include "store/topic/notify.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

struct effects {
    struct effects_options options;
    struct arena arena; /* reset for each batch */
    struct append_event *events;
    size_t count, capacity;
    size_t call; /* index of the running call's first event */
    struct outgoing *messages;
    size_t nmessages, messages_capacity;
    size_t call_messages; /* index of the running call's first message */
    int64_t staged_at;    /* timestamp of the last staged messages */
    struct aggregates *aggregates; /* opened by the first command */
    struct arena outcome; /* of the last command with synchronous listeners */
    struct read_ahead *ahead;
    bool appended; /* a command of this batch has appended events */
    bool ever_any; /* some batch has had an effect */
    struct typed_event *typed;
    size_t ntyped, typed_capacity, call_typed;
    struct effect_ids ids;
    struct effects_scope scope;
    const char *source; /* NULL: effects are not counted */
    struct effect_tally tally;
    size_t call_tally;
    struct buffer notes;
    size_t call_notes;
    const struct message *cause; /* of the call, until the chain watch saw it */
    const struct message *message; /* see effects_message */
};

struct effects *effects_new(const struct effects_options *options)
{
    struct effects *effects = mem_alloc(sizeof(*effects));

    effects->options = *options;
    effects->options.typed.arena = &effects->arena;
    effects->options.aggregates.effects = effects;
    effects->ahead = read_ahead_new(options->db, options->unconfined);
    return effects;
}

void effects_free(struct effects *effects)
{
    if (effects == NULL)
        return;
    read_ahead_free(effects->ahead);
    aggregates_close(effects->aggregates);
    arena_free(&effects->outcome);
    arena_free(&effects->arena);
    mem_free(effects->events);
    mem_free(effects->messages);
    mem_free(effects->typed);
    effect_ids_free(&effects->ids);
    buffer_free(&effects->tally.entries);
    buffer_free(&effects->notes);
    mem_free(effects);
}

int64_t effects_now(const struct effects *effects)
{
    return clock_now(effects->options.clock);
}

const struct delivery_name *effects_delivery_name(const struct effects *effects)
{
    const struct delivery_name *name = effects->options.delivery_name;

    return name != NULL && name->text.len > 0 && effects->scope.depth == 0
               ? name
               : NULL;
}

struct effects_scope *effects_scope(struct effects *effects)
{
    return &effects->scope;
}

const struct effects_options *effects_options_of(const struct effects *effects)
{
    return &effects->options;
}

struct http_client *effects_http(const struct effects *effects)
{
    return effects->options.http;
}

struct read_ahead *effects_read_ahead(const struct effects *effects)
{
    return effects->ahead;
}

void effects_batch_begin(struct effects *effects, struct handler_sql *sql,
                         struct guess_batch batch)
{
    read_ahead_begin(effects->ahead, sql, batch);
    arena_reset(&effects->arena);
    effects->appended = false;
    effects->count = effects->call = 0;
    effects->nmessages = effects->call_messages = 0;
    effects->ntyped = effects->call_typed = 0;
    effects->tally.entries.len = effects->call_tally = 0;
    effects->notes.len = effects->call_notes = 0;
}

void effects_call_begin(struct effects *effects, size_t index,
                        const struct declaration *declaration,
                        const struct unit *unit)
{
    read_ahead_call(effects->ahead, index);
    effects->call = effects->count;
    effects->call_messages = effects->nmessages;
    effects->call_typed = effects->ntyped;
    effects->call_tally = effects->tally.entries.len;
    effects->call_notes = effects->notes.len;
    effects->cause = effects->message = unit != NULL ? unit->message : NULL;
    effect_ids_begin(&effects->ids,
                     &(struct effect_cause){declaration, unit,
                                            effects->scope.delivery_id,
                                            effects->scope.replayed_at});
}

struct uuid effects_next_id(struct effects *effects,
                            const struct effect_series *series)
{
    return effect_ids_next(&effects->ids, effects->options.typed.installation,
                           effects->options.delivery_name, series);
}

void effects_call_undo(struct effects *effects)
{
    read_ahead_undo(effects->ahead);
    effects->count = effects->call;
    effects->nmessages = effects->call_messages;
    effects->ntyped = effects->call_typed;
    effects->tally.entries.len = effects->call_tally;
    effects->notes.len = effects->call_notes;
}

void effects_set_source(struct effects *effects, const char *name)
{
    effects->source = name;
}

const char *effects_source(const struct effects *effects)
{
    return effects->source;
}

const struct declaration *effects_declaration(const struct effects *effects)
{
    return effects->ids.cause.declaration;
}

const struct message *effects_message(const struct effects *effects)
{
    return effects->message;
}

void effects_set_message(struct effects *effects, const struct message *message)
{
    effects->message = message;
}

struct buffer *effects_notes(struct effects *effects)
{
    return &effects->notes;
}

static void tally(struct effects *effects, const char *kind, struct text target)
{
    if (effects->source != NULL && effects->options.metrics != NULL)
        effect_tally_add(&effects->tally, effects->source, kind, target);
}

static void watch_chain(struct effects *effects)
{
    if (effects->options.chains != NULL && effects->source != NULL &&
        effects->cause != NULL)
        chain_watch_see(effects->options.chains, effects->source,
                        effects->cause);
    effects->cause = NULL;
}

void effects_count(struct effects *effects)
{
    effect_tally_flush(&effects->tally, effects->options.metrics);
    effect_note_send(effects, effects->options.db);
    effects->call_tally = effects->call_notes = 0;
}

struct effects_point effects_point(const struct effects *effects)
{
    return (struct effects_point){effects->count, effects->nmessages,
                                  effects->ntyped, effects->tally.entries.len,
                                  effects->notes.len};
}

void effects_undo_to(struct effects *effects, struct effects_point point)
{
    assert(point.events >= effects->call && point.events <= effects->count);
    assert(point.messages >= effects->call_messages &&
           point.messages <= effects->nmessages);
    effects->count = point.events;
    effects->nmessages = point.messages;
    effects->ntyped = point.typed;
    effects->tally.entries.len = point.tally;
    effects->notes.len = point.notes;
}

struct append_event *effects_call_events(struct effects *effects, size_t *count)
{
    *count = effects->count - effects->call;
    return effects->events + effects->call;
}

const struct typed_event *effects_call_typed(const struct effects *effects,
                                             size_t *count)
{
    *count = effects->ntyped - effects->call_typed;
    return *count > 0 ? effects->typed + effects->call_typed : NULL;
}

bool effects_any(const struct effects *effects)
{
    return effects->count > 0 || effects->nmessages > 0 ||
           effects->ntyped > 0 || read_ahead_has_commands(effects->ahead);
}

enum applier_sharing effects_sharing(const struct effects *effects,
                                     const struct handler_sql *sql)
{
    const unsigned can = db_abilities(effects->options.db);

    /* Another member's failure would repeat what a library has sent. */
    if (effects->options.unconfined ||
        handler_sql_sharing(sql) == APPLIER_ALONE)
        return APPLIER_ALONE;
    /* A counter is often locked, and a group does not wait. */
    if (effects->ever_any && (can & DB_CAN_MANY_HOSTS) != 0 &&
        (can & DB_CAN_SEQUENCE) == 0)
        return APPLIER_ALONE;
    if (handler_sql_sharing(sql) == APPLIER_APART)
        return APPLIER_APART;
    return effects->ever_any ? APPLIER_SHARES_LAST : APPLIER_SHARES;
}

enum status effects_emit(struct effects *effects,
                         const struct append_event *event, struct diag *diag)
{
    struct arena *arena = &effects->arena;
    struct append_event *kept;
    struct uuid cause;
    enum status status = capture_check(event, effects->options.payload_limit,
                                       diag);

    if (status != STATUS_OK)
        return status;
    if (effects->count == effects->capacity) {
        effects->capacity = effects->capacity > 0 ? 2 * effects->capacity : 64;
        effects->events = mem_grow(effects->events, effects->capacity,
                                   sizeof(*effects->events));
    }
    kept = &effects->events[effects->count++];
    *kept = *event;
    kept->checked = true;
    cause = effects_next_id(
        effects, &(struct effect_series){"event", .type = event->type,
                                         .key = event->key});
    kept->id_tail = cause_event_tail(&cause, 0);
    kept->key = arena_copy(arena, event->key);
    kept->type = arena_copy(arena, event->type);
    kept->payload = arena_copy(arena, event->payload);
    kept->metadata = arena_copy(arena, event->metadata);
    empty_lists_fix_events(effects->options.typed.types, kept, 1, arena);
    watch_chain(effects);
    tally(effects, "topic", TEXT_LITERAL(TOPIC_EVENT_CAPTURE));
    effect_note_remark(effects, kept->payload, false, "emitted " TEXT_FORMAT,
                       TEXT_ARGS(kept->type));
    return STATUS_OK;
}

enum status effects_make_typed(struct effects *effects,
                               const struct append_event *from,
                               struct typed_event *event, struct diag *diag)
{
    const struct typed_env *env = &effects->options.typed;
    enum status status = typed_emit_make(
        env, typed_find(env->types, from->type), from,
        effects->options.payload_limit, event, diag);
    struct uuid cause;

    if (status != STATUS_OK || from->has_id)
        return status;
    cause = effects_next_id(
        effects,
        &(struct effect_series){"event", .type = from->type, .key = from->key});
    event->message.id = cause_stamp(event->message.id, &cause);
    event->cause_bits = cause_bits(&cause);
    event->stamped = true;
    return STATUS_OK;
}

bool effects_pins(const struct effects *effects,
                  const struct append_event *event)
{
    const struct event_types *types = effects->options.typed.types;

    return effects->options.calls_services && !event->has_id &&
           typed_has_listener(types, typed_find(types, event->type),
                              DELIVERY_SYNC);
}

/* Emits are numbered per type and key, so an event keeps its id even if a retry
 * skips an emit of another type or key. */
enum status effects_pin_id(struct effects *effects, const struct uuid *emitter,
                           struct typed_event *event, struct diag *diag)
{
    const struct typed_env *env = &effects->options.typed;
    struct typed_event stored = {.type = event->type};
    struct uuid series = uuid_v5(emitter, event->message.type);
    char number[24];
    enum status status;

    if (event->message.key.data != NULL)
        series = uuid_v5(&series, event->message.key);
    snprintf(number, sizeof(number), "%" PRId64,
             effect_ids_count(&effects->ids, &series));
    stored.message.id = uuid_v5(&series, text_of(number));
    if (typed_is_stored(env->types, event->type)) {
        for (size_t i = 0; i < effects->ntyped; i++)
            if (uuid_equal(&effects->typed[i].message.id, &stored.message.id))
                return STATUS_OK;
        status = typed_store_load(env, &stored, 1, diag);
        if (status != STATUS_OK || stored.rows->count > 0)
            return status;
    }
    event->message.id = stored.message.id;
    event->stamped = false;
    return STATUS_OK;
}

/* A saga's local step runs scripts while no handler of the saga is running. */
static const struct unit *charged_unit(const struct effects *effects)
{
    const struct effect_cause *cause = &effects->ids.cause;

    return cause->declaration != NULL ? cause->unit : NULL;
}

static enum status run_listeners(struct effects *effects,
                                 struct handler_sql *sql,
                                 const struct message *message,
                                 struct failure *failure, struct diag *diag)
{
    const struct handler *handler = &effects->options.aggregates.handler;
    const struct event_types *types = effects->options.typed.types;
    const struct effects_scope outer = effects->scope;
    const char *source = effects->source;
    struct handler_call call = {.message = message,
                                .key = message->key,
                                .attempt = 1,
                                .sql = sql,
                                .effects = effects,
                                .charged = charged_unit(effects)};
    enum status status = STATUS_OK;

    if (outer.depth == EFFECTS_DEPTH_MAX) {
        failure_set(failure, true, "limit",
                    "synchronous listeners are nested more than %d deep at %s; "
                    "make one of them deferred",
                    EFFECTS_DEPTH_MAX, message->type.data);
        return STATUS_FAILED;
    }
    for (size_t i = 0; status == STATUS_OK && i < types->nlisteners; i++) {
        call.declaration = &types->listeners[i];
        if (call.declaration->delivery.mode != DELIVERY_SYNC ||
            !declaration_reads(call.declaration, message->type))
            continue;
        effects->scope = (struct effects_scope){.journal = outer.journal,
                                                .depth = outer.depth + 1};
        effects->source = call.declaration->name;
        status = handler->ops->apply(handler->code, &call, failure, diag);
    }
    effects->scope = outer;
    effects->source = source;
    return status;
}

static void add_typed(struct effects *effects, const struct typed_event *event)
{
    if (effects->ntyped == effects->typed_capacity) {
        effects->typed_capacity = 2 * effects->ntyped + 64;
        effects->typed = mem_grow(effects->typed, effects->typed_capacity,
                                  sizeof(*event));
    }
    effects->typed[effects->ntyped++] = *event;
}

enum status effects_cancel_jobs(struct effects *effects, struct text unique,
                                struct diag *diag)
{
    struct typed_event entry;
    enum status status = typed_emit_cancel(&effects->options.typed, unique,
                                           &entry, diag);

    if (status == STATUS_OK)
        add_typed(effects, &entry);
    return status;
}

/* A statement that was sent with one of the host has run out of time. */
static void fail_late(const struct effects *effects,
                      const struct handler_sql *sql, struct failure *failure,
                      const struct diag *diag)
{
    failure_of_statement(
        failure, failure_class(STATUS_FAILED),
        handler_sql_where(sql, db_failed_tag(effects->options.db)), diag);
}

enum status effects_deliver(struct effects *effects, struct handler_sql *sql,
                            const struct typed_event *event,
                            struct failure *failure, struct diag *diag)
{
    const struct typed_env *env = &effects->options.typed;
    bool synchronous = typed_has_listener(env->types, event->type,
                                          DELIVERY_SYNC);
    size_t place = effects->ntyped, bad;
    enum status status = STATUS_OK;

    watch_chain(effects);
    tally(effects, "event", event->message.type);
    if (&event->message != effects->message)
        effect_note_remark(effects, event->message.payload, false,
                           "emitted " TEXT_FORMAT,
                           TEXT_ARGS(event->message.type));
    if (typed_is_stored(env->types, event->type)) {
        add_typed(effects, event);
        if (synchronous && event->own_id)
            status = typed_emit_compare(env, effects->typed, place, place + 1,
                                        &bad, diag);
        if (status == STATUS_FAILED)
            fail_late(effects, sql, failure, diag);
        if (status != STATUS_OK || effects->typed[place].repeated)
            return status;
    }
    return synchronous
               ? run_listeners(effects, sql, &event->message, failure, diag)
               : STATUS_OK;
}

static const struct uuid *keep_uuid(struct arena *arena, const struct uuid *id)
{
    struct uuid *kept;

    if (id == NULL)
        return NULL;
    kept = arena_alloc(arena, sizeof(*kept));
    *kept = *id;
    return kept;
}

static enum status check_payload(const struct effects *effects,
                                 const struct outgoing *message,
                                 struct diag *diag)
{
    int64_t limit = effects->options.payload_limit;

    if ((uint64_t)message->payload.len <= (uint64_t)limit)
        return STATUS_OK;
    return diag_set(diag, STATUS_LIMIT,
                    "payload has %zu bytes; limits.payload allows %" PRId64,
                    message->payload.len, limit);
}

enum status effects_publish(struct effects *effects,
                            const struct outgoing *message, struct diag *diag)
{
    struct arena *arena = &effects->arena;
    struct outgoing *kept;
    int64_t now = effects_now(effects);
    enum status status = check_payload(effects, message, diag);

    if (status == STATUS_OK)
        status = outgoing_check(message, diag);
    if (status != STATUS_OK)
        return status;
    if (effects->nmessages == effects->messages_capacity) {
        effects->messages_capacity = effects->messages_capacity > 0
                                         ? 2 * effects->messages_capacity
                                         : 64;
        effects->messages = mem_grow(effects->messages,
                                     effects->messages_capacity,
                                     sizeof(*effects->messages));
    }
    kept = &effects->messages[effects->nmessages++];
    *kept = *message;
    kept->derived = !message->own_id && !message->again;
    if (kept->derived)
        kept->event_id = effects_next_id(
            effects,
            &(struct effect_series){"message", message->route, message->type,
                                    message->ordering_key});
    if (message->occurred_at == 0)
        kept->occurred_at = now;
    kept->route = arena_copy(arena, message->route);
    kept->type = arena_copy(arena, message->type);
    kept->payload = arena_copy(arena, message->payload);
    kept->ordering_key = arena_copy(arena, message->ordering_key);
    kept->metadata = arena_copy(arena, message->metadata);
    kept->traceparent = arena_copy(arena, message->traceparent);
    kept->tenant_id = keep_uuid(arena, message->tenant_id);
    kept->execution_id = keep_uuid(arena, message->execution_id);
    kept->correlation_id = keep_uuid(arena, message->correlation_id);
    kept->causation_id = keep_uuid(arena, message->causation_id);
    tally(effects, "publisher", message->route);
    effect_note_remark(effects, kept->payload, true,
                       "published " TEXT_FORMAT " to " TEXT_FORMAT,
                       TEXT_ARGS(kept->type), TEXT_ARGS(kept->route));
    return STATUS_OK;
}

/* The immediate way reports a command that is wrong in itself. */
static enum status dispatch_later(struct effects *effects,
                                  const struct effects_command *request,
                                  struct aggregate_outcome *outcome, bool *done,
                                  struct failure *failure, struct diag *diag)
{
    const struct aggregates_options *options = &effects->options.aggregates;
    const struct aggregate_command *command = &request->command;
    const struct declaration *declaration = NULL;

    if (request->at_once || command->by_tags ||
        aggregate_check_id(command->id, diag) != STATUS_OK ||
        aggregate_find_for(options->declarations, options->count, command,
                           &declaration, diag) != STATUS_OK)
        return STATUS_OK;
    return read_ahead_dispatch(effects->ahead, effects->aggregates, declaration,
                               command, request->delivery, outcome, done,
                               failure, diag);
}

static enum status dispatch_now(struct effects *effects,
                                struct handler_sql *sql,
                                const struct aggregate_command *command,
                                struct aggregate_outcome *outcome,
                                struct failure *failure, struct diag *diag)
{
    enum status status = handler_sql_other(sql, diag);

    if (status == STATUS_OK)
        status = read_ahead_bypass(effects->ahead, effects->aggregates, command,
                                   outcome, failure, diag);
    return status;
}

/* A synchronous listener may dispatch commands, which would free the outcome.
 * No command is buffered at this point. */
static enum status emit_returned(struct effects *effects,
                                 struct handler_sql *sql,
                                 const struct aggregate_command *command,
                                 const struct aggregate_outcome *outcome,
                                 struct failure *failure, struct diag *diag)
{
    struct arena memory = outcome->synchronous
                              ? aggregates_detach(effects->aggregates)
                              : ARENA_EMPTY;
    const enum status status = command_emit(effects, sql, &command->origin,
                                            outcome, failure, diag);

    if (outcome->synchronous) {
        arena_free(&effects->outcome);
        effects->outcome = memory;
    }
    return status;
}

enum status effects_dispatch(struct effects *effects, struct handler_sql *sql,
                             const struct effects_command *request,
                             struct aggregate_outcome *outcome,
                             struct failure *failure, struct diag *diag)
{
    struct effects_command own = *request;
    struct aggregate_command *command = &own.command;
    bool done = false;
    enum status status = STATUS_OK;

    command->charged = charged_unit(effects);
    command->has_origin = true;
    command->origin = effects_next_id(
        effects,
        &(struct effect_series){"command", .destination = command->aggregate,
                                .type = command->name, .key = command->id});
    *outcome = (struct aggregate_outcome){.rejected = false};
    failure->reason[0] = '\0';
    effects->ever_any = true;
    if (effects->aggregates == NULL)
        status = aggregates_open(&effects->options.aggregates,
                                 &effects->aggregates, diag);
    if (status == STATUS_OK)
        status = dispatch_later(effects, &own, outcome, &done, failure, diag);
    if (status == STATUS_OK && !done)
        status = dispatch_now(effects, sql, command, outcome, failure, diag);
    if (status == STATUS_FAILED && failure->reason[0] == '\0')
        fail_late(effects, sql, failure, diag);
    effects->appended |= status == STATUS_OK && !done && outcome->nevents > 0;
    /* A saga must be able to compensate, as after any other rejection. */
    if (refusal_is(status, diag, REFUSAL_CLOSED) && outcome->closed) {
        outcome->rejected = true;
        outcome->reason = TEXT_LITERAL("the stream is closed");
        outcome->details = TEXT_LITERAL("{\"code\":\"" REFUSAL_CLOSED "\"}");
        status = STATUS_OK;
    }
    if (status == STATUS_OK)
        tally(effects, command->by_tags ? "decision" : "aggregate",
              command->aggregate);
    if (status == STATUS_OK && !outcome->rejected)
        watch_chain(effects);
    if (!done)
        status = handler_sql_other_done(sql, status, diag);
    if (status == STATUS_OK && outcome->ntyped > 0)
        return emit_returned(effects, sql, command, outcome, failure, diag);
    if (status != STATUS_REFUSED || strcmp(diag->constraint, REFUSAL_TAGS) != 0)
        return status;
    /* The message is not at fault, so it waits without using an attempt. */
    failure_set(failure, false, "tags", "%s", diag->message);
    failure->waits = true;
    return STATUS_FAILED;
}

enum status effects_state(struct effects *effects, struct handler_sql *sql,
                          struct text aggregate, struct text id,
                          struct text *json, struct diag *diag)
{
    const struct aggregates_options *options = &effects->options.aggregates;
    const struct declaration *declaration = NULL;
    struct aggregate_state state = {.json = TEXT_NONE};
    enum status status = aggregate_find(options->declarations, options->count,
                                        aggregate, &declaration, diag);

    if (status == STATUS_OK && declaration->by_tags)
        status = diag_set(diag, STATUS_USAGE,
                          "'%s' is a decision, which has no stream",
                          declaration->name);
    if (status == STATUS_OK)
        status = aggregate_check_id(id, diag);
    if (status == STATUS_OK && effects->aggregates == NULL)
        status = aggregates_open(options, &effects->aggregates, diag);
    if (status != STATUS_OK)
        return status;
    status = handler_sql_before_read(sql, diag);
    aggregates_reset(effects->aggregates);
    arena_reset(&effects->outcome);
    if (status == STATUS_OK)
        status = aggregate_state_read(effects->aggregates, effects->options.db,
                                      declaration, id, &effects->outcome,
                                      &state, diag);
    *json = state.json;
    return handler_sql_other_done(sql, status, diag);
}

bool effects_have_appended(const struct effects *effects)
{
    return effects->appended || read_ahead_has_appended(effects->ahead);
}

static enum status send_typed(struct effects *effects, struct diag *diag)
{
    const struct typed_env *env = &effects->options.typed;
    size_t bad;
    enum status status = typed_emit_compare(env, effects->typed, 0,
                                            effects->ntyped, &bad, diag);

    return status == STATUS_OK
               ? typed_emit_write(env, effects->typed, effects->ntyped, diag)
               : status;
}

static enum status send_events(struct effects *effects, struct db *db,
                               struct diag *diag)
{
    const struct effects_options *options = &effects->options;
    const struct append_options append = {
        .ids = options->ids,
        .now_us = clock_now(options->clock),
        .payload_limit = options->payload_limit,
        .notify = options->notify,
    };
    struct append_result *results;
    size_t bad;

    if (effects->count == 0)
        return STATUS_OK;
    results = arena_alloc(&effects->arena, effects->count * sizeof(*results));
    return capture_append(options->capture, db, &append, effects->events,
                          effects->count, results, &bad, diag);
}

/* The database's clock is estimated between readings, so it may appear to step
 * back by one round trip. A step larger than this is a real correction. */
#define STEP_US (10 * CLOCK_SECOND)

/* Stamps messages with the database's clock. Relays use that clock for order
 * and due times, and hosts with different clocks may stage for one key. */
static enum status send_messages(struct effects *effects, struct db *db,
                                 struct diag *diag)
{
    const struct outgoing_stage *outgoing = &effects->options.outgoing;
    int64_t now;
    size_t bad;
    enum status status;

    if (effects->nmessages == 0)
        return STATUS_OK;
    status = deadline_clock(db, effects->options.clock, &now, diag);
    if (status != STATUS_OK)
        return status;
    if (now < effects->staged_at && effects->staged_at - now < STEP_US)
        now = effects->staged_at;
    effects->staged_at = now;
    return outgoing->stage(outgoing->self, effects->messages,
                           effects->nmessages, now, &effects->arena, &bad,
                           diag);
}

enum status effects_send(struct effects *effects, struct db *db,
                         struct failure *failure, struct diag *diag)
{
    const char *class = "emit";
    enum status status = read_ahead_finish(effects->ahead, &effects->appended,
                                           diag);

    effects->ever_any |= effects_any(effects);
    if (status == STATUS_OK)
        status = send_events(effects, db, diag);
    if (status == STATUS_OK && effects->ntyped > 0)
        status = send_typed(effects, diag);
    if (status == STATUS_OK) {
        class = "publish";
        status = send_messages(effects, db, diag);
    }
    if (status == STATUS_OK && effects->appended && effects->options.notify)
        status = notify_send(db, diag);
    if (status == STATUS_OK)
        effects_count(effects);
    if (status != STATUS_REFUSED && status != STATUS_INVALID &&
        status != STATUS_LIMIT)
        return status;
    failure_set(failure, false, class, "%s", diag->message);
    return STATUS_FAILED;
}
