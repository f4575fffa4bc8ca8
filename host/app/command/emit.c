#include "app/command/emit.h"

#include "app/declared_consumer.h"
#include "app/typed_events.h"
#include "driver/db/db_script_limit.h"
#include "model/effect/command_emit.h"
#include "model/effect/effects_unit.h"
#include "model/sql/handler_sql.h"
#include "model/typed/typed_emit.h"

#include <inttypes.h>
#include <stdio.h>

static const struct event_type *typed_type(const struct application *app,
                                           const struct append_event *event)
{
    return app->script != NULL
               ? typed_find(script_event_types(app->script), event->type)
               : NULL;
}

/* Assigns the event's id before the transaction. A synchronous listener's
 * idempotency keys derive from the id, so it must not change after a
 * rollback. */
static void pin_id(struct application *app, struct append_event *event)
{
    if (event->has_id || app->settings->http_allow == NULL ||
        !typed_has_listener(script_event_types(app->script),
                            typed_type(app, event), DELIVERY_SYNC))
        return;
    event->id = uuid_v7(&app->ids, clock_now(&app->clock));
    event->has_id = true;
}

enum status emit_prepare(struct application *app, struct append_event *events,
                         size_t count, size_t *bad, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && app->script != NULL && i < count;
         i++) {
        if (typed_type(app, &events[i]) != NULL) {
            pin_id(app, &events[i]);
            status = typed_events_prepare(app, app->script, diag);
            continue;
        }
        status = script_check_events(app->script, &events[i], 1, bad, diag);
        if (status != STATUS_OK)
            *bad = i;
    }
    return status;
}

bool emit_can_repeat(const struct application *app,
                     const struct append_event *events, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct event_type *type = typed_type(app, &events[i]);

        if (type != NULL &&
            !typed_is_stored(script_event_types(app->script), type))
            return false;
    }
    return true;
}

/* A batch, split into typed and logged events. The `*_origins` arrays hold each
 * event's index in the batch. */
struct split {
    struct typed_env env;
    struct typed_event *typed;
    struct append_event *logged;
    size_t *typed_origins, *logged_origins;
    size_t ntyped, nlogged;
};

static const char *where_of(void *sql, int64_t tag)
{
    return handler_sql_where(sql, tag);
}

/* The effects of typed events that no handler has emitted. */
struct delivery {
    struct application *app;
    struct effects *effects;
    struct handler_sql *sql;
    struct failure *failure;
};

static struct delivery delivery_begin(struct application *app,
                                      struct failure *failure)
{
    const struct effects_options options = declared_consumer_effects(app);
    const struct delivery d = {app, effects_new(&options),
                               handler_sql_new(app->db), failure};

    *failure = (struct failure){.permanent = false};
    handler_sql_batch_begin(d.sql, true);
    db_script_limit(app->db, app->settings->limit_time_us);
    return d;
}

static void call_begin(const struct delivery *d, const struct unit *unit)
{
    effects_call_begin(d->effects, 0, NULL, unit);
    handler_sql_call_begin(d->sql);
}

static enum status call_end(const struct delivery *d, enum status status)
{
    const struct handler handler = script_handler(d->app->script);

    return status == STATUS_OK
               ? effects_unit_check(d->effects, &handler, d->failure)
               : status;
}

/* Writes the effects if `status` is OK, and otherwise rolls back. */
static enum status delivery_end(const struct delivery *d, enum status status,
                                struct diag *diag)
{
    struct db *db = d->app->db;
    const struct handler handler = script_handler(d->app->script);

    if (status == STATUS_OK)
        status = handler_sql_send(d->sql, diag);
    if (status == STATUS_OK)
        status = effects_unit_flush(db, d->app->settings->limit_time_us,
                                    where_of, d->sql, d->failure, diag);
    if (status == STATUS_OK)
        status = effects_send(d->effects, db, d->failure, diag);
    if (status == STATUS_OK)
        status = db_flush(db, NULL, diag);
    db_script_limit(db, 0);
    /* Roll back now, because queued statements point into memory freed
     * below. */
    if (status != STATUS_OK)
        db_rollback(db);
    handler.ops->batch_end(handler.code);
    handler_sql_free(d->sql);
    effects_free(d->effects);
    return status;
}

/* The version is part of the cause, because a client may use a command id again
 * after its result has expired. */
static enum status deliver_returned(const struct delivery *d,
                                    const struct aggregate_outcome *outcome,
                                    struct diag *diag)
{
    char version[24];
    struct message cause = {.type = TEXT_LITERAL("command")};
    const struct message traced = {.id = outcome->command_id,
                                   .type = cause.type};
    const struct unit unit = {.message = &cause};

    snprintf(version, sizeof(version), "%" PRId64, outcome->version);
    cause.id = uuid_v5(&outcome->command_id, text_of(version));
    call_begin(d, &unit);
    effects_set_message(d->effects, &traced);
    return call_end(d, command_emit(d->effects, d->sql, &outcome->command_id,
                                    outcome, d->failure, diag));
}

enum status emit_returned(struct application *app,
                          const struct aggregate_outcome *const *outcomes,
                          size_t count, struct failure *failure,
                          struct diag *diag)
{
    struct delivery d;
    enum status status = STATUS_OK;
    size_t i = 0;

    while (i < count && outcomes[i]->ntyped == 0)
        i++;
    if (i == count)
        return STATUS_OK;
    d = delivery_begin(app, failure);
    for (; status == STATUS_OK && i < count; i++)
        status = deliver_returned(&d, outcomes[i], diag);
    return delivery_end(&d, status, diag);
}

static enum status deliver(struct application *app, const struct split *s,
                           size_t *bad, struct diag *diag)
{
    struct failure failure;
    const struct delivery d = delivery_begin(app, &failure);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < s->ntyped; i++) {
        const struct unit unit = {.message = &s->typed[i].message};

        call_begin(&d, &unit);
        status = call_end(&d, effects_deliver(d.effects, d.sql, &s->typed[i],
                                              &failure, diag));
        if (status == STATUS_FAILED)
            *bad = i;
    }
    status = delivery_end(&d, status, diag);
    if (status != STATUS_FAILED)
        return status;
    diag_set(diag, STATUS_REFUSED, "a synchronous listener failed: %s",
             failure.reason);
    diag->blame = failure.blame;
    return STATUS_REFUSED;
}

static enum status write_split(struct application *app,
                               const struct append_options *options,
                               const struct split *s,
                               struct append_result *results, size_t *bad,
                               struct diag *diag)
{
    struct append_result *logged = arena_alloc(
        s->env.arena, s->nlogged * sizeof(*logged) + 1);
    size_t at = SIZE_MAX;
    enum status status = typed_emit_compare(&s->env, s->typed, 0, s->ntyped,
                                            &at, diag);

    if (status == STATUS_OK)
        status = deliver(app, s, &at, diag);
    if (at < s->ntyped)
        *bad = s->typed_origins[at];
    for (size_t i = 0; i < s->ntyped; i++)
        results[s->typed_origins[i]] = (struct append_result){
            .id = s->typed[i].message.id,
            .sequence = MESSAGE_NO_SEQUENCE,
            .occurred_at = s->typed[i].message.occurred_at,
            .repeated = s->typed[i].repeated};
    if (status != STATUS_OK || s->nlogged == 0)
        return status;
    status = capture_append(app->capture, app->db, options, s->logged,
                            s->nlogged, logged, &at, diag);
    if (status != STATUS_OK && at < s->nlogged)
        *bad = s->logged_origins[at];
    for (size_t i = 0; status == STATUS_OK && i < s->nlogged; i++)
        results[s->logged_origins[i]] = logged[i];
    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

enum status emit_write(struct application *app,
                       const struct append_options *options,
                       const struct append_event *events, size_t count,
                       struct append_result *results, size_t *bad,
                       struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct split s = {.env = typed_events_env(app, app->script, &arena)};
    enum status status = STATUS_OK;
    size_t first = 0;

    while (first < count && typed_type(app, &events[first]) == NULL)
        first++;
    if (first == count)
        return capture_append(app->capture, app->db, options, events, count,
                              results, bad, diag);
    s.typed = arena_alloc(&arena, count * sizeof(*s.typed));
    s.logged = arena_alloc(&arena, count * sizeof(*s.logged));
    s.typed_origins = arena_alloc(&arena, count * sizeof(size_t));
    s.logged_origins = arena_alloc(&arena, count * sizeof(size_t));
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct event_type *type = typed_type(app, &events[i]);

        if (type == NULL) {
            s.logged_origins[s.nlogged] = i;
            s.logged[s.nlogged++] = events[i];
            continue;
        }
        s.typed_origins[s.ntyped] = i;
        status = typed_emit_make(&s.env, type, &events[i],
                                 options->payload_limit, &s.typed[s.ntyped++],
                                 diag);
        *bad = status == STATUS_OK ? count : i;
    }
    if (status == STATUS_OK)
        status = write_split(app, options, &s, results, bad, diag);
    arena_free(&arena);
    return status;
}
