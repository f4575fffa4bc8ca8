#include "feature/erasure/erasure_statistics.h"

#include "app/typed_events.h"
#include "feature/erasure/copies/erasure_copies.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"

#define SAMPLES "the planner's statistics may hold erased values; "

struct refresh {
    struct application *app;
    struct erasure_report *report;
    bool all;
    struct map visited;
    /* the current table; `analyze` is TEXT_NONE if it has no sample values */
    struct text analyze;
    bool allowed, empty;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct refresh *r = arg;

    (void)diag;
    r->analyze = arena_copy(r->report->arena, db_get_text(row, 0));
    r->allowed = db_get_bool(row, 1);
    r->empty = db_get_bool(row, 2);
    return STATUS_OK;
}

static enum status read_samples(struct refresh *r, const char *table,
                                bool of_messages, struct diag *diag)
{
    r->analyze = TEXT_NONE;
    return db_rows_each(
        r->app->db,
        SQL(ERASURE_SAMPLED, db_string(table), db_boolean(of_messages)),
        take_row, r, diag);
}

static enum status refresh_table(struct refresh *r, const char *table,
                                 bool of_messages, struct diag *diag)
{
    struct erasure_entry entry = {.place = "statistics", .table = table};
    enum status status;
    bool added;

    (void)map_put(&r->visited, text_of(table), 0, &added);
    if (!added)
        return STATUS_OK;
    status = read_samples(r, table, of_messages, diag);
    if (status != STATUS_OK || r->analyze.data == NULL)
        return status;
    if (r->allowed) {
        const struct db_sql sql = db_sql_make(r->analyze, DB_HOST);

        status = db_execute(r->app->db, DB_BIND(&sql), NULL, diag);
        if (status == STATUS_OK)
            status = read_samples(r, table, of_messages, diag);
    }
    if (status == STATUS_LOST)
        return status;
    if (status != STATUS_OK || !r->allowed)
        entry.reason = SAMPLES "run ANALYZE on the table as its owner";
    else if (r->analyze.data != NULL && r->empty)
        entry.reason = SAMPLES "run ANALYZE on the table once it has rows";
    if (entry.reason != NULL)
        erasure_report_add(r->report, &r->report->remaining, &entry, TEXT_NONE);
    return STATUS_OK;
}

static bool has_changed(const struct refresh *r, const char *table)
{
    const struct erasure_entries *erased = &r->report->erased;
    bool changed = r->all;

    for (size_t i = 0; i < erased->count; i++)
        changed |= text_equal(text_of(erased->items[i].table), text_of(table));
    return changed;
}

static enum status refresh_host_tables(struct refresh *r, struct diag *diag)
{
    const struct names *names = &r->app->settings->names;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);
        bool of_messages;

        if (table == NULL || !has_changed(r, table))
            continue;
        /* These tables are large, and a JSON column has no sample values. */
        of_messages = like == TABLE_EVENT_STORE || like == TABLE_CAPTURE ||
                      like == TABLE_READ_MODEL_RECORDS ||
                      like == TABLE_SNAPSHOTS;
        if (of_messages || erasure_copies_redacts(like))
            status = refresh_table(r, table, of_messages, diag);
    }
    return status;
}

static enum status refresh_typed(struct refresh *r, struct diag *diag)
{
    const struct typed_env env = typed_events_env(r->app, r->app->script,
                                                  r->report->arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < env.types->count; i++) {
        const struct typed_layout *layout = env.types->items[i].layout;

        if (layout == NULL || env.types->items[i].personal == NULL ||
            !has_changed(r, typed_store_shape(&env, layout->tables).name))
            continue;
        for (size_t t = 0; status == STATUS_OK && t < layout->ntables; t++)
            status = refresh_table(
                r, typed_store_shape(&env, &layout->tables[t]).name, false,
                diag);
    }
    return status;
}

enum status erasure_statistics_refresh(struct application *app, bool all,
                                       struct erasure_report *report,
                                       struct diag *diag)
{
    struct refresh r = {.app = app, .report = report, .all = all};
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status;

    if (catalog_raw(db_dialect(app->db), SQL_ERASURE_SAMPLED).data == NULL)
        return STATUS_OK;
    status = refresh_host_tables(&r, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION &&
            has_changed(&r, list[i].table))
            status = refresh_table(&r, list[i].table, false, diag);
    if (status == STATUS_OK)
        status = refresh_typed(&r, diag);
    for (size_t i = 0; status == STATUS_OK && i < report->erased.count; i++)
        if (report->erased.items[i].table != NULL)
            status = refresh_table(&r, report->erased.items[i].table, false,
                                   diag);
    map_free(&r.visited);
    return status;
}
