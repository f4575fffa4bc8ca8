#include "app/deploy/apply/start_now.h"

#include "app/deploy/facts/progress.h"
#include "engine/rows/checkpoint.h"
#include "sql_statements.h"
#include "store/topic/topic_mark.h"

/* Calls `fn` for each source in which a consumer starts now. */
static enum status each(struct start_now *all,
                        enum status (*fn)(struct start_now *,
                                          const struct declaration *,
                                          struct diag *),
                        struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(all->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list; d < list + count; d++)
        for (size_t i = 0;
             status == STATUS_OK && d->starts_now && i < d->nsources; i++)
            if (!declaration_is_projection(d) &&
                progress_can_search(d->sources[i]))
                status = fn(all, declaration_source(d, i), diag);
    return status;
}

static enum status read_end(struct start_now *all, const struct declaration *d,
                            struct diag *diag)
{
    int64_t end = 0;
    bool added;
    enum status status;

    if (map_get(&all->ends, text_of(d->source)) != MAP_ABSENT)
        return STATUS_OK;
    status = topic_mark_poll(&all->app->topics, all->app->db, d->source, &end,
                             diag);
    (void)map_put(&all->ends, text_of(d->source), end, &added);
    return status;
}

static enum status begin(struct start_now *all, const struct declaration *d,
                         struct diag *diag)
{
    struct application *app = all->app;
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct checkpoints stored;
    struct checkpoint_lock lock;
    struct consumer_row row;
    enum status status = registry_read(app->db, &name, &row, diag);

    /* The checkpoints of a running consumer must not be locked. */
    if (status == STATUS_OK && row.exists) {
        checkpoints_init(&stored, app->settings->partitions);
        status = checkpoint_read(app->db, row.id, d->source, &stored, &lock,
                                 diag);
        checkpoints_free(&stored);
        if (status != STATUS_REFUSED)
            return status;
    } else if (status != STATUS_OK) {
        return status;
    }
    status = registry_subscribe(app->db, &name, d->source,
                                app->settings->partitions, &app->ids,
                                clock_now(&app->clock), &row, diag);
    if (status != STATUS_OK)
        return status;
    return db_execute(app->db,
                      SQL(CHECKPOINT_BEGIN, db_string(row.id),
                          db_string(d->source),
                          db_integer(map_get(&all->ends, text_of(d->source)))),
                      NULL, diag);
}

enum status start_now_read(struct start_now *all, struct diag *diag)
{
    return each(all, read_end, diag);
}

enum status start_now_write(struct start_now *all, struct diag *diag)
{
    return each(all, begin, diag);
}

void start_now_free(struct start_now *all)
{
    map_free(&all->ends);
}
