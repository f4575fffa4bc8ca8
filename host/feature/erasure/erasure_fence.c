#include "feature/erasure/erasure_fence.h"

#include "engine/rows/checkpoint.h"
#include "engine/rows/shadow.h"
#include "sql_statements.h"
#include "store/schema/query_table.h"

#include <strings.h>

#define COVERED "covered"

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

    return db_rows_each(app->db, SQL(ERASURE_CONSUMERS), take_consumer, c,
                        diag);
}

static bool is_projection(const struct consumers *c, size_t index)
{
    return text_equal(c->types[index],
                      TEXT_LITERAL(CONSUMER_TYPE_PROJECTION)) &&
           shadow_name_stem(c->names[index].data) == 0;
}

/* A line "covered CONSUMER-ID" holds until further events are erased. */
static bool was_covered(const struct erasure_work *work, struct text id)
{
    const char *lines = work->request.copies.data, *line;

    while (work->fresh == 0 &&
           (line = erasure_work_next_line(&lines, COVERED)) != NULL)
        if (strncmp(line, id.data, id.len) == 0)
            return true;
    return false;
}

static bool is_declared_table(const struct erasure_work *work,
                              const char *table)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION &&
            strcasecmp(list[i].table, table) == 0)
            return true;
    return false;
}

static void refuse_rename(struct erasure_work *work, struct text name)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);

    for (const struct declaration *d = list; d < list + count; d++)
        for (size_t i = 0; declaration_is_projection(d) && i < d->nrenamed_from;
             i++)
            if (text_equal(d->renamed_from[i], name))
                erasure_work_obstacle(work, "read-models", d->name,
                                      "it still has its former name; deploy "
                                      "these scripts first");
}

static void note_undeclared(struct erasure_work *work, struct text name,
                            bool covered)
{
    const struct erasure_entry entry = {
        .place = "read-models",
        .name = name.data,
        .reason = "these scripts do not declare the projection; run the "
                  "command in an application that deploys it, or unsubscribe "
                  "it",
    };
    char table[TABLE_NAME_MAX + 1];
    struct diag ignored;

    refuse_rename(work, name);
    /* A declared projection may have taken the table over. */
    if (query_table_name(name.data, table, sizeof(table), &ignored) ==
            STATUS_OK &&
        !is_declared_table(work, table))
        erasure_work_add_name(work, covered ? &work->elsewhere : &work->kept,
                              text_of(table));
    if (covered) {
        erasure_work_add_name(work, &work->elsewhere, name);
        return;
    }
    erasure_report_add(work->report, &work->report->remaining, &entry,
                       TEXT_NONE);
}

enum status erasure_fence_survey(struct erasure_work *work, struct diag *diag)
{
    struct consumers c = {.work = work};
    const enum status status = read_consumers(&c, diag);
    bool others = false;

    for (size_t i = 0; i < c.count; i++)
        others |= is_projection(&c, i) &&
                  erasure_work_projection(work, c.names[i].data) == NULL;
    for (size_t i = 0; others && work->report->events > 0 && i < c.count; i++) {
        const bool covered = was_covered(work, c.ids[i]);
        const bool declared = erasure_work_projection(work, c.names[i].data) !=
                              NULL;

        if (!is_projection(&c, i))
            continue;
        if (!declared)
            note_undeclared(work, c.names[i], covered);
        if (declared || covered)
            buffer_printf(&work->copies, COVERED " %s\n", c.ids[i].data);
    }
    return status;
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
                           erasure_work_has_name(&work->kept, d->table))))
            status = checkpoint_lock_all(app->db, c.ids[i].data, diag);
    }
    return status;
}

enum status erasure_fence_wait(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    struct consumers c = {.work = work};
    enum status status = read_consumers(&c, diag);

    for (size_t i = 0; status == STATUS_OK && i < c.count; i++) {
        status = checkpoint_lock_all(app->db, c.ids[i].data, diag);
        if (!text_equal(c.types[i], TEXT_LITERAL(CONSUMER_TYPE_PROJECTION)))
            continue;
        if (map_get(&work->unstarted, c.names[i]) != MAP_ABSENT)
            return diag_set(diag, STATUS_CONFLICT,
                            "projection '%s' has just started",
                            c.names[i].data);
    }
    if (status != STATUS_OK)
        return status;
    return db_write(app->db, SQL(ERASURE_GATE_CLOSE), diag);
}

enum status erasure_fence_raise(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    struct consumers c = {.work = work};
    enum status status = read_consumers(&c, diag);

    /* Missing leases are created, so that none can be taken unfenced. */
    if (status == STATUS_OK && c.count > 0)
        status = db_write(app->db,
                          SQL(OWNERSHIP_INSERT, db_texts(c.types, c.count),
                              db_texts(c.names, c.count),
                              db_integer(app->settings->partitions)),
                          diag);
    for (size_t i = 0; status == STATUS_OK && i < c.count; i++)
        status = db_write(app->db,
                          SQL(OWNERSHIP_FENCE, db_text_value(c.types[i]),
                              db_text_value(c.names[i]), db_texts(c.names, 0)),
                          diag);
    return status;
}
