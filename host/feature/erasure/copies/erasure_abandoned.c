#include "feature/erasure/copies/erasure_abandoned.h"

#include "app/deploy/manifest.h"
#include "app/typed_events.h"
#include "feature/erasure/copies/erasure_cells.h"
#include "feature/erasure/erasure_fence.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"

#include <strings.h>

/* clang-format off */
static const struct erasure_layout LAYOUTS[] = {
    {.place = "read-models", .key = {"read_model_id", DB_TEXT, DB_KEY},
     .owner = "read_model_id", .document = "state",
     .fixed = {"read_model_id", "message_id"}},
    {.place = "typed-events", .key = {"event_id", DB_UUID, DB_KEY},
     .owner = "event_id", .document = "event_metadata",
     .fixed = {"event_stored", "event_id", "event_key", "event_size",
               "occurred_at", "occurred_at_nanos"}},
    {.place = "typed-events", .key = {"event_id", DB_UUID, DB_KEY},
     .item = "event_item", .owner = "event_id",
     .fixed = {"event_parent", "event_id", "event_item"}},
    {.place = "sagas", .key = {"id", DB_UUID, DB_KEY},
     .owner = "saga_id", .document = "state_json",
     .fixed = {"state_json", "id", "saga_type", "saga_id", "version",
               "completed_at"}},
};
/* clang-format on */

static bool is_host_table(const struct names *names, const char *name)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (table != NULL && strcasecmp(table, name) == 0)
            return true;
    }
    return false;
}

static bool has_layout(const struct db_shape *shape,
                       const struct erasure_layout *layout)
{
    for (size_t i = 0; i < ERASURE_FIXED_MAX && layout->fixed[i] != NULL; i++)
        if (db_shape_find(shape, layout->fixed[i]) == NULL)
            return false;
    return db_shape_find(shape, layout->key.name)->primary &&
           (layout->document == NULL ||
            db_shape_find(shape, layout->document) != NULL);
}

static void find_projection(struct erasure_cells *cells)
{
    struct erasure_work *work = cells->work;
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);

    for (size_t i = 0; i < count; i++) {
        const struct declaration *d = &list[i];
        struct db_shape_column *columns;

        if (d->kind != DECLARATION_PROJECTION ||
            strcasecmp(d->table, cells->shape.name) != 0)
            continue;
        columns = arena_alloc_zero(&work->arena,
                                   (d->nfields + 1) * sizeof(*columns));
        for (size_t f = 0; f < d->nfields; f++)
            columns[f].name = d->fields[f].name;
        columns[d->nfields].name = cells->layout->document;
        cells->declared = (struct db_shape){d->table, columns, d->nfields + 1};
        cells->name = d->name;
    }
}

static void find_typed(struct erasure_cells *cells)
{
    struct erasure_work *work = cells->work;
    const struct typed_env env = typed_events_env(work->app, work->app->script,
                                                  &work->arena);

    for (size_t i = 0; i < env.types->count; i++) {
        const struct typed_layout *layout = env.types->items[i].layout;

        for (size_t t = 0; layout != NULL && t < layout->ntables; t++) {
            const struct db_shape shape = typed_store_shape(&env,
                                                            &layout->tables[t]);

            if (strcasecmp(shape.name, cells->shape.name) != 0)
                continue;
            cells->declared = shape;
            cells->name = env.types->items[i].name;
        }
    }
}

static enum status redact_table(struct erasure_cells *cells, const char *table,
                                struct diag *diag)
{
    struct erasure_work *work = cells->work;
    bool exists = false;
    enum status status = db_describe_table(work->app->db, table, &work->arena,
                                           &cells->shape, &exists, diag);

    if (status != STATUS_OK || !exists ||
        !has_layout(&cells->shape, cells->layout))
        return status;
    cells->shape.name = table;
    cells->kept = erasure_work_has_name(&work->kept, table);
    if (!cells->kept) {
        find_projection(cells);
        find_typed(cells);
    }
    if (cells->name == NULL && erasure_work_has_name(&work->elsewhere, table))
        return STATUS_OK;
    cells->alien &= !cells->kept && cells->name == NULL;
    return erasure_cells_redact(cells, diag);
}

/* --- the tables of SQL projections ---------------------------------------- */

static bool is_declared(const struct manifest *declared, const char *key)
{
    for (size_t i = 0; i < declared->count; i++)
        if (strcasecmp(declared->entries[i].key, key) == 0)
            return true;
    return false;
}

/* The user's constraints may refuse a redaction, so the rows are reported. */
static enum status report_table(struct erasure_work *work, const char *table,
                                struct diag *diag)
{
    struct erasure_layout layout = {.place = "sql-projections"};
    struct erasure_cells cells = {
        .work = work, .layout = &layout, .read_only = true};
    bool exists = false;
    enum status status = db_describe_table(work->app->db, table, &work->arena,
                                           &cells.shape, &exists, diag);

    if (status != STATUS_OK || !exists)
        return status;
    cells.shape.name = table;
    layout.owner = cells.shape.columns[0].name;
    for (size_t i = cells.shape.ncolumns; i-- > 0;)
        if (cells.shape.columns[i].primary)
            layout.owner = cells.shape.columns[i].name;
    layout.key.name = layout.owner;
    return erasure_cells_redact(&cells, diag);
}

static enum status report_sql_tables(struct erasure_work *work,
                                     struct diag *diag)
{
    struct application *app = work->app;
    struct manifest stored = {.count = 0};
    const struct manifest declared = manifest_describe(app->script,
                                                       &work->arena);
    const size_t len = strlen(MANIFEST_TABLE);
    struct state_table state;
    enum status status = state_table_open(&state, app->db, app->catalog,
                                          &app->settings->names, diag);

    if (status == STATUS_OK)
        status = manifest_read(&state, &work->arena, &stored, diag);
    for (size_t i = 0; status == STATUS_OK && i < stored.count; i++) {
        const char *key = stored.entries[i].key;
        const struct manifest earlier = {stored.entries, i};

        if (strncmp(key, MANIFEST_TABLE, len) == 0 &&
            !erasure_work_has_name(&work->elsewhere, stored.entries[i].name) &&
            !is_declared(&declared, key) && !is_declared(&earlier, key))
            status = report_table(work, key + len, diag);
    }
    return status;
}

enum status erasure_abandoned_redact(struct erasure_work *work,
                                     struct diag *diag)
{
    struct erasure_names installations;
    enum status status;

    if (work->nevent_ids == 0)
        return STATUS_OK;
    /* Applications with different prefixes may share the schema. */
    status = erasure_work_names(work, SQL_ERASURE_TABLES,
                                "declaration_fingerprint", &installations,
                                diag);
    if (status == STATUS_OK)
        status = erasure_fence_undeclared(work, diag);

    for (size_t l = 0; l < sizeof(LAYOUTS) / sizeof(LAYOUTS[0]); l++) {
        struct erasure_names tables = {.count = 0};

        if (status == STATUS_OK)
            status = erasure_work_names(work, SQL_ERASURE_TABLES,
                                        LAYOUTS[l].fixed[0], &tables, diag);
        for (size_t i = 0; status == STATUS_OK && i < tables.count; i++)
            if (!is_host_table(&work->app->settings->names, tables.items[i]))
                status = redact_table(
                    &(struct erasure_cells){.work = work,
                                            .layout = &LAYOUTS[l],
                                            .alien = installations.count > 1},
                    tables.items[i], diag);
    }
    return status == STATUS_OK ? report_sql_tables(work, diag) : status;
}
