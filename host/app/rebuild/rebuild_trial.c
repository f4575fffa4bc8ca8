#include "app/rebuild/rebuild_trial.h"

#include "app/rebuild/old_rows.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/reset_watch.h"
#include "base/hash.h"
#include "engine/rows/checkpoint.h"
#include "engine/step/rebuild.h"
#include "model/projection/sql_projection.h"
#include "model/sql/handler_sql.h"
#include "store/topic/event_page.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/topic_mark.h"

#include <stdlib.h>

/* The sample is small, because the trial blocks the running projection. */
#define MESSAGES_PER_TYPE 50
#define BYTES_PER_TYPE    (1 << 20)
#define KEYS_PER_MESSAGE  4

struct sample_run {
    struct application *app;
    const struct declaration *declaration;
    struct applier applier;
    struct reset_watch watch;
    struct event_page sample;
    struct arena arena;
    struct text keys[KEYS_PER_MESSAGE]; /* of the current message */
    size_t nkeys;
    size_t applied;
    struct diag first_failure; /* its status is OK until a message fails */
};

static int by_position(const void *a, const void *b)
{
    const struct message *left = a, *right = b;

    return (left->position > right->position) -
           (left->position < right->position);
}

/* Samples each type separately, so that the handlers of rare types run too. */
static enum status sample_source(struct sample_run *r, const char *source,
                                 struct diag *diag)
{
    const struct declaration *d = r->declaration;
    const size_t ntypes = declaration_filter_count(d), first = r->sample.count;
    struct topic *topic = topics_find(&r->app->topics, source);
    struct event_page page = {.count = 0};
    struct high_water_mark mark;
    enum status status = topic_mark_read(&r->app->topics, r->app->db, source,
                                         &mark, diag);

    for (size_t i = 0; status == STATUS_OK && (i < ntypes || i == 0); i++) {
        const struct event_filter filter = {.types = ntypes > 0 ? &d->stored[i]
                                                                : NULL,
                                            .ntypes = ntypes > 0,
                                            .aggregates = d->aggregates,
                                            .naggregates = d->naggregates};
        const struct event_range range = {.upto = mark.end,
                                          .limit = MESSAGES_PER_TYPE,
                                          .byte_limit = BYTES_PER_TYPE};

        status = event_page_read(topic, r->app->db, &filter, &range, &page,
                                 diag);
        for (size_t m = 0; status == STATUS_OK && m < page.count; m++)
            event_page_add(&r->sample, &page.messages[m]);
    }
    if (r->sample.count > first)
        qsort(r->sample.messages + first, r->sample.count - first,
              sizeof(*r->sample.messages), by_position);
    event_page_free(&page);
    return status;
}

static enum status read_sample(struct sample_run *r, struct diag *diag)
{
    enum status status = db_begin_read(r->app->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < r->declaration->nsources; i++)
        status = sample_source(r, r->declaration->sources[i], diag);
    db_rollback(r->app->db);
    return status;
}

/* Returns FAILED and sets *failure if the handler or its SQL fails. */
static enum status run_unit(struct sample_run *r, const struct unit *unit,
                            struct failure *failure, struct diag *diag)
{
    const struct applier_ops *ops = r->applier.ops;
    void *self = r->applier.self;
    struct db *db = r->app->db;
    enum apply_verdict verdict = APPLY_DONE;
    enum status status = ops->begin(self, db, unit, 1, 1, diag);

    if (status == STATUS_OK)
        status = ops->apply(self, db, 0, &verdict, failure, diag);
    if (status == STATUS_OK && verdict != APPLY_DONE)
        return STATUS_FAILED;
    if (status == STATUS_OK)
        status = ops->finish(self, db, failure, diag);
    if (status == STATUS_OK)
        status = db_flush(db, NULL, diag);
    if (!applier_is_fault(status))
        return status;
    failure_set(failure, false, "sql", "%s", diag->message);
    return STATUS_FAILED;
}

static void note_failure(struct sample_run *r, const struct message *message,
                         const struct failure *failure)
{
    if (r->first_failure.status == STATUS_OK)
        diag_set(&r->first_failure, STATUS_REFUSED,
                 "every message that was tried fails, such as position %lld: "
                 "%s",
                 (long long)message->position, failure->reason);
}

/* A message can fail because of its own data, or because the sample lacks an
 * earlier message. Only a statement that can never run refuses the rebuild. */
static enum status try_unit(struct sample_run *r, const struct message *message,
                            struct text key, struct diag *diag)
{
    struct db *db = r->app->db;
    const int depth = db_savepoints(db);
    const struct unit unit = {
        .message = message,
        .key = key,
        .partition = hash_partition(key, r->app->settings->partitions),
        .attempt = 1};
    struct failure failure = {.reason = ""};
    enum status status = db_savepoint(db, diag);
    bool malformed;

    if (status == STATUS_OK)
        status = run_unit(r, &unit, &failure, diag);
    malformed = db_take_malformed(db);
    r->applied += status == STATUS_OK;
    if (status == STATUS_OK) {
        status = db_release_to_depth(db, depth, diag);
    } else if (status == STATUS_FAILED && malformed) {
        status = diag_set(diag, STATUS_REFUSED,
                          "the SQL of its handler for " TEXT_FORMAT
                          " cannot run: %s",
                          TEXT_ARGS(message->type), failure.reason);
    } else if (status == STATUS_FAILED) {
        note_failure(r, message, &failure);
        status = db_rollback_to_depth(db, depth, diag);
    }
    r->applier.ops->end(r->applier.self);
    return status;
}

static void take_key(void *arg, struct text key)
{
    struct sample_run *r = arg;

    if (r->nkeys < KEYS_PER_MESSAGE)
        r->keys[r->nkeys++] = arena_copy(&r->arena, key);
}

static enum status try_message(struct sample_run *r, struct message *message,
                               struct diag *diag)
{
    struct failure failure = {.reason = ""};
    enum status status = STATUS_OK;
    size_t linked;

    if (r->declaration->first_field != NULL)
        status = first_events_link(
            &r->sample.firsts, topics_find(&r->app->topics, TOPIC_EVENT_STORE),
            r->app->db, message, 1, &linked, diag);
    if (status != STATUS_OK)
        return status;
    r->nkeys = 0;
    if (r->declaration->own_key)
        status = r->applier.ops->keys(r->applier.self, message, 1, take_key, r,
                                      &failure);
    else if (message->key.data != NULL)
        take_key(r, message->key);
    if (status != STATUS_OK) {
        note_failure(r, message, &failure);
        return STATUS_OK;
    }
    for (size_t i = 0; status == STATUS_OK && i < r->nkeys; i++)
        status = try_unit(r, message, r->keys[i], diag);
    return status;
}

static enum status try_sample(struct sample_run *r, struct diag *diag)
{
    struct db *db = r->app->db;
    const int depth = db_savepoints(db);
    enum status status = db_savepoint(db, diag);

    r->watch.has_reset = true;
    for (size_t i = 0; status == STATUS_OK && i < r->sample.count; i++)
        status = try_message(r, &r->sample.messages[i], diag);
    if (status == STATUS_OK)
        status = db_rollback_to_depth(db, depth, diag);
    return status == STATUS_OK && r->applied > 0
               ? reset_watch_check(&r->watch, diag)
               : status;
}

/* The checkpoints are locked first, so the trial cannot deadlock with a
 * batch. */
static enum status run(struct sample_run *r, const struct script *script,
                       rebuild_trial_fn prepare, void *arg, struct diag *diag)
{
    struct application *app = r->app;
    const struct declaration *d = r->declaration;
    struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct consumer_row row = {.exists = false};
    const char *former = NULL, *filled = NULL, *kept = NULL;
    enum status status = prepare != NULL ? db_begin_schema(app->db, diag)
                                         : db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = projection_rename_pending(app, d, &former, diag);
    name.name = former != NULL ? former : d->name;
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && row.exists)
        status = checkpoint_lock_all(app->db, row.id, diag);
    if (status == STATUS_OK && prepare != NULL)
        status = prepare(arg, diag);
    if (status == STATUS_OK)
        status = old_rows_table(app, script, d, &r->arena, &filled, diag);
    if (status == STATUS_OK)
        status = rebuild_empty(&r->applier, app->db, d->name, diag);
    r->applier.ops->end(r->applier.self);
    if (status == STATUS_OK && filled != NULL)
        status = old_rows_table(app, script, d, &r->arena, &kept, diag);
    (void)db_take_malformed(app->db);
    if (status == STATUS_OK)
        status = try_sample(r, diag);
    db_rollback(app->db);
    if (status == STATUS_OK && filled != NULL && r->applied == 0 &&
        r->first_failure.status != STATUS_OK) {
        *diag = r->first_failure;
        return diag->status;
    }
    /* `dev` ignores the refusal, and shows only this. */
    if (kept != NULL)
        log_write(&app->log, LOG_WARN, &(struct log_about){.consumer = d->name},
                  "table %s still has rows after reset; if the handlers wrote "
                  "them, a rebuild counts their events twice",
                  kept);
    return status;
}

enum status rebuild_trial(struct application *app, const struct script *script,
                          const struct declaration *d, rebuild_trial_fn prepare,
                          void *arg, struct diag *diag)
{
    struct sql_projection *projection = sql_projection_new(
        d, script_handler((struct script *)script), app->db, NULL);
    struct sample_run r = {.app = app,
                           .declaration = d,
                           .applier = sql_projection_applier(projection)};
    enum status status = read_sample(&r, diag);

    r.watch = (struct reset_watch){.db = app->db, .arena = &r.arena};
    *handler_sql_filter(sql_projection_sql(projection)) = reset_watch_filter(
        &r.watch);
    if (status == STATUS_OK)
        status = run(&r, script, prepare, arg, diag);
    if (status == STATUS_REFUSED)
        diag_wrap(diag, "sql_projection '%s' cannot be rebuilt", d->name);
    sql_projection_free(projection);
    event_page_free(&r.sample);
    arena_free(&r.arena);
    return status;
}
