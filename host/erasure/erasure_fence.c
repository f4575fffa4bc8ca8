#include "erasure/erasure_fence.h"

#include "consumer/store/checkpoint.h"
#include "consumer/store/shadow.h"
#include "sql_statements.h"

struct consumers {
    struct erasure_work *work;
    struct text *ids, *types, *names;
    size_t count;
};

static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct consumers *c = arg;
    struct text **lists[] = {&c->ids, &c->types, &c->names};

    (void)diag;
    for (size_t i = 0; i < 3; i++) {
        *lists[i] = arena_grow(&c->work->arena, *lists[i], c->count,
                               sizeof(struct text));
        (*lists[i])[c->count] = erasure_work_text(c->work, row, i);
    }
    c->count++;
    return STATUS_OK;
}

static enum status read_consumers(struct consumers *c, struct diag *diag)
{
    const struct application *app = c->work->app;

    return db_rows_each(app->db,
                        catalog_sql(app->catalog, SQL_ERASURE_CONSUMERS), NULL,
                        0, take_consumer, c, diag);
}

static void report_undeclared(struct erasure_work *work, const char *name)
{
    const struct erasure_entry entry = {
        .place = "read-models",
        .name = name,
        .reason = "these scripts do not declare the projection; run the "
                  "command with its scripts, or unsubscribe it",
    };

    if (erasure_work_projection(work, name) != NULL)
        return;
    erasure_report_add(work->report, &work->report->remaining, &entry,
                       TEXT_NONE);
    work->partial = true;
}

enum status erasure_fence_undeclared(struct erasure_work *work,
                                     struct diag *diag)
{
    struct application *app = work->app;
    struct consumers c = {.work = work};
    enum status status = read_consumers(&c, diag);

    for (size_t i = 0; status == STATUS_OK && i < c.count; i++) {
        const struct declaration *d = erasure_work_projection(work,
                                                              c.names[i].data);

        if (text_equal(c.types[i], TEXT_LITERAL(CONSUMER_TYPE_PROJECTION)) &&
            (d == NULL || (d->kind == DECLARATION_PROJECTION &&
                           erasure_work_is_kept(work, d->table))))
            status = checkpoint_lock_all(app->db, app->catalog, c.ids[i].data,
                                         diag);
    }
    return status;
}

enum status erasure_fence_wait(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    struct consumers c = {.work = work};
    enum status status = read_consumers(&c, diag);

    for (size_t i = 0; status == STATUS_OK && i < c.count; i++) {
        status = checkpoint_lock_all(app->db, app->catalog, c.ids[i].data,
                                     diag);
        if (!text_equal(c.types[i], TEXT_LITERAL(CONSUMER_TYPE_PROJECTION)))
            continue;
        if (map_get(&work->unstarted, c.names[i]) != MAP_ABSENT)
            return diag_set(diag, STATUS_CONFLICT,
                            "projection '%s' has just started",
                            c.names[i].data);
        if (work->report->events > 0 && shadow_name_stem(c.names[i].data) == 0)
            report_undeclared(work, c.names[i].data);
    }
    if (status != STATUS_OK)
        return status;
    return db_queue(app->db, catalog_sql(app->catalog, SQL_ERASURE_GATE_CLOSE),
                    NULL, 0, DB_ANY_ROWS, -1, diag);
}

enum status erasure_fence_raise(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    struct consumers c = {.work = work};
    enum status status = read_consumers(&c, diag);

    /* Missing leases are created, so that none can be taken unfenced. */
    if (status == STATUS_OK && c.count > 0)
        status = db_queue(
            app->db, catalog_sql(app->catalog, SQL_OWNERSHIP_INSERT),
            (struct db_value[]){db_texts(c.types, c.count),
                                db_texts(c.names, c.count),
                                db_integer(app->settings->partitions)},
            3, DB_ANY_ROWS, -1, diag);
    for (size_t i = 0; status == STATUS_OK && i < c.count; i++)
        status = db_queue(app->db,
                          catalog_sql(app->catalog, SQL_OWNERSHIP_FENCE),
                          (struct db_value[]){db_text_value(c.types[i]),
                                              db_text_value(c.names[i]),
                                              db_texts(c.names, 0)},
                          3, DB_ANY_ROWS, -1, diag);
    return status;
}
