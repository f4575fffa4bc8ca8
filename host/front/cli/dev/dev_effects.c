/*
 * A row of DEV_STATE_HELD has a consumer's name and a topic. Its value is
 * RESUMES unless the user had paused the consumer.
 */
#include "front/cli/dev/dev_effects.h"

#include "engine/rows/checkpoint.h"
#include "sql_statements.h"
#include "store/topic/topic_mark.h"

#define RESUMES "resumes"

/* `seek` would mark the consumer as incomplete, and refuses some sagas. */
static enum status subscribe_at(struct dev_change *change,
                                const struct declaration *d, const char *topic,
                                int64_t position, struct diag *diag)
{
    struct application *app = change->app;
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = registry_subscribe(app->db, &name, topic,
                                    app->settings->partitions, &app->ids,
                                    clock_now(&app->clock), &row, diag);
    if (status == STATUS_OK)
        status = db_execute(app->db,
                            SQL(CHECKPOINT_SEEK, db_string(row.id),
                                db_string(topic), db_integer(position)),
                            NULL, diag);
    return db_end(change->app->db, status, diag);
}

static enum status skip_to_end(struct dev_change *change,
                               const struct declaration *d, const char *topic,
                               struct diag *diag)
{
    struct application *app = change->app;
    int64_t end;
    enum status status = topic_mark_poll(&app->topics, app->db, topic, &end,
                                         diag);

    return status == STATUS_OK ? subscribe_at(change, d, topic, end, diag)
                               : status;
}

/* The pause also replaces a halt, which the start would end. */
static enum status hold(struct dev_change *change, const struct declaration *d,
                        const char *topic, struct diag *diag)
{
    struct application *app = change->app;
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row;
    const char *held = NULL;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = registry_subscribe(app->db, &name, topic,
                                    app->settings->partitions, &app->ids,
                                    clock_now(&app->clock), &row, diag);
    if (status == STATUS_OK)
        status = state_table_get(&change->state, DEV_STATE_HELD, d->name, topic,
                                 &change->arena, &held, diag);
    if (status == STATUS_OK && held == NULL)
        status = state_table_put(&change->state, DEV_STATE_HELD, d->name, topic,
                                 row.state == CONSUMER_PAUSED ? "" : RESUMES,
                                 diag);
    if (status == STATUS_OK)
        status = registry_set_state(app->db, &row, CONSUMER_PAUSED, HALT_NONE,
                                    clock_now(&app->clock), diag);
    return db_end(change->app->db, status, diag);
}

static enum status start_source(struct dev_change *change,
                                const struct declaration *d,
                                const struct consumer_row *row,
                                const char *topic, struct diag *diag)
{
    struct application *app = change->app;
    struct checkpoints checkpoints;
    struct checkpoint_lock lock;
    enum status status = STATUS_REFUSED; /* it has no checkpoints */

    checkpoints_init(&checkpoints, app->settings->partitions);
    if (row->exists && !dev_change_replaces(change, topic))
        status = checkpoint_read(app->db, row->id, topic, &checkpoints, &lock,
                                 diag);
    checkpoints_free(&checkpoints);
    if (status != STATUS_REFUSED)
        return status;
    return read_model_topic_projection(topic) != NULL
               ? hold(change, d, topic, diag)
               : skip_to_end(change, d, topic, diag);
}

/* Until the start renames a consumer, it is stored under its former name. */
static enum status start(struct dev_change *change, const struct declaration *d,
                         struct diag *diag)
{
    struct declaration stored = *d;
    struct consumer_row row = {.exists = false};
    enum status status = STATUS_OK;

    for (size_t i = d->nrenamed_from + 1;
         status == STATUS_OK && !row.exists && i-- > 0;) {
        stored.name = i > 0 ? d->renamed_from[i - 1].data : d->name;
        status = registry_read(
            change->app->db,
            &(struct consumer_name){declaration_consumer_type(d), stored.name},
            &row, diag);
    }
    if (status == STATUS_OK && !row.exists)
        dev_screen_say(change->screen, DEV_PLAIN, "%s %s starts now",
                       declaration_consumer_type(d), d->name);
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = start_source(change, &stored, &row, d->sources[i], diag);
    return status;
}

enum status dev_effects_start(struct dev_change *change, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < change->count; i++)
        if (!change->first && !declaration_is_projection(&change->list[i]))
            status = start(change, &change->list[i], diag);
    return status;
}

static bool has_name(const struct declaration *d, const char *name)
{
    for (size_t i = 0; i < d->nrenamed_from; i++)
        if (text_equal(d->renamed_from[i], text_of(name)))
            return true;
    return strcmp(d->name, name) == 0;
}

static enum status release(struct dev_change *change,
                           const struct declaration *d,
                           const struct manifest *held, struct diag *diag)
{
    enum status status = STATUS_OK;
    bool resumes = false;

    for (size_t i = 0; i < held->count; i++) {
        const struct state_row *row = &held->entries[i];

        if (declaration_is_projection(d) || !has_name(d, row->name))
            continue;
        resumes |= strcmp(row->value, RESUMES) == 0;
        for (size_t k = 0; status == STATUS_OK && k < d->nsources; k++)
            if (strcmp(d->sources[k], row->key) == 0)
                status = skip_to_end(change, d, row->key, diag);
    }
    return status == STATUS_OK && resumes
               ? dev_change_run(change, "consumers.resume",
                                DEV_ARGS("consumer", d->name), NULL, diag)
               : status;
}

enum status dev_effects_release(struct dev_change *change, struct diag *diag)
{
    struct manifest held;
    enum status status = state_table_list(&change->state, DEV_STATE_HELD, NULL,
                                          &change->arena, &held.entries,
                                          &held.count, diag);

    for (size_t i = 0; status == STATUS_OK && i < change->count; i++)
        status = release(change, &change->list[i], &held, diag);
    for (size_t i = 0; status == STATUS_OK && i < held.count; i++)
        status = state_table_delete(&change->state, DEV_STATE_HELD,
                                    held.entries[i].name, NULL, diag);
    return status;
}
