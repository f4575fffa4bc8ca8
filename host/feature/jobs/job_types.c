#include "feature/jobs/job_types.h"

#include "app/typed_events.h"
#include "feature/jobs/job_upkeep.h"
#include "feature/jobs/job_view.h"

#include <inttypes.h>

static enum status read_jobs(void *arg, const struct typed_env *env,
                             struct jobs *jobs, struct diag *diag)
{
    struct typed_review *review = arg;
    struct typed_event *events;
    enum status status;

    if (jobs->items->status == JOB_FAILED)
        return STATUS_OK;
    status = job_store_events(env, jobs, &events, diag);
    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++) {
        review->checked++;
        if (events[i].error != NULL && review->unreadable++ == 0)
            diag_set(&review->first, STATUS_CONFIG, "job %s of '%s': %s",
                     typed_store_id(env->arena, &jobs->items[i].id).data,
                     jobs->items[i].listener, events[i].error);
    }
    return status;
}

static enum status check_jobs(struct typed_review *review,
                              const struct event_type *type, struct diag *diag)
{
    enum status status = job_view_each(&review->env,
                                       &(struct job_filter){.type = type->name},
                                       read_jobs, review, diag);

    if (status != STATUS_OK || review->unreadable == 0)
        return status;
    return diag_set(diag, STATUS_CONFIG,
                    "%" PRId64
                    " waiting job%s cannot be read with this declaration, for "
                    "example %s. Update the stored events, finish the jobs "
                    "with the previous scripts, or delete the jobs",
                    review->unreadable, review->unreadable == 1 ? "" : "s",
                    review->first.message);
}

enum status job_types_check(struct application *app, int64_t *checked,
                            struct diag *diag)
{
    struct typed_review review = {
        .env = typed_events_env(app, app->script, NULL),
        .create = app->settings->schema_create,
        .previews = true};
    enum status status = typed_events_mark_subscribed(app, app->script, diag);

    if (status == STATUS_OK)
        status = typed_events_each(&review, typed_events_prepare_type, diag);
    if (status == STATUS_OK)
        status = typed_events_each(&review, check_jobs, diag);
    *checked = review.checked;
    return status;
}

struct acceptance {
    const char *digest;
    bool same;
};

static enum status take_digest(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    struct acceptance *accepted = arg;

    (void)index, (void)diag;
    accepted->same = text_equal(db_get_text(row, 0), text_of(accepted->digest));
    return STATUS_OK;
}

static enum status accept_type(struct typed_review *review,
                               const struct event_type *type, struct diag *diag)
{
    static const struct db_column columns[] = {{"event_type", DB_TEXT, DB_KEY},
                                               {"digest", DB_TEXT, DB_SET}};
    const struct typed_env *env = &review->env;
    const struct db_table table = {env->names->table[TABLE_TYPED_TYPES],
                                   columns, 2, DB_HOST};
    const struct db_value row[] = {db_string(type->name),
                                   db_string(type->layout->digest)};
    struct acceptance accepted = {type->layout->digest, false};
    enum status status = db_lookup(env->db, &table, &row->as.text, 1,
                                   take_digest, &accepted, diag);

    if (status != STATUS_OK || accepted.same)
        return status;
    status = check_jobs(review, type, diag);
    if (status != STATUS_OK || review->previews)
        return status;
    status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = db_queue_bulk(env->db, DB_UPSERT, &table, row, 1, -1, diag);
    return db_end(env->db, status, diag);
}

enum status job_types_inspect(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    struct typed_review review = {
        .env = typed_events_env(app, plan->script, NULL),
        .create = app->settings->schema_create,
        .previews = true};
    enum status status = typed_events_mark_subscribed(app, plan->script, diag);

    if (status == STATUS_OK)
        status = typed_events_check_names(app, plan->script, diag);
    if (status == STATUS_OK)
        status = typed_events_each(&review, typed_events_prepare_type, diag);
    if (status != STATUS_OK || !review.has_types)
        return status;
    return typed_events_each(&review, accept_type, diag);
}

static bool was_paused(const struct job_heads *heads,
                       const struct delivery_rule *rule)
{
    for (size_t i = 0; i < rule->nformer; i++) {
        const struct job_head *head = job_upkeep_head(heads,
                                                      rule->former[i].data);

        if (head != NULL && head->paused)
            return true;
    }
    return false;
}

static enum status register_listeners(struct application *app,
                                      const struct script *script,
                                      struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    struct job_heads heads;
    enum status status = job_store_heads(&env, &heads, diag);

    for (size_t i = 0; status == STATUS_OK && i < env.types->nlisteners; i++) {
        const struct declaration *d = &env.types->listeners[i];

        if (d->delivery.mode != DELIVERY_DEFERRED ||
            job_upkeep_head(&heads, d->name) != NULL)
            continue;
        status = db_begin(env.db, diag);
        if (status == STATUS_OK)
            status = job_store_set_rate(&env, d->name, 0, diag);
        if (status == STATUS_OK && was_paused(&heads, &d->delivery))
            status = job_store_set_paused(&env, d->name, clock_now(env.clock),
                                          diag);
        status = db_end(env.db, status, diag);
    }
    arena_free(&arena);
    return status;
}

enum status job_types_accept(struct application *app,
                             const struct script *script, struct diag *diag)
{
    struct typed_review review = {.env = typed_events_env(app, script, NULL)};
    enum status status = typed_events_each(&review, accept_type, diag);

    return status == STATUS_OK && typed_uses_jobs(review.env.types)
               ? register_listeners(app, script, diag)
               : status;
}
