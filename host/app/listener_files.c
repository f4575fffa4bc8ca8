#include "app/listener_files.h"

#include "app/declared_table.h"
#include "app/tables_files.h"
#include "engine/rows/registry.h"
#include "store/schema/schema.h"
#include "store/schema/table_swap.h"

/* The tables of an existing consumer change only with a deployment. */
static enum status add_if_new(struct tables_files *files,
                              const struct declaration *d, struct diag *diag)
{
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row = {.exists = true};
    bool exists;
    enum status status = registry_read(files->db, &name, &row, diag);

    if (status != STATUS_OK || row.exists || d->nrenamed_from > 0)
        return status;
    if (d->tables_file != NULL)
        tables_files_add(files, d);
    if (d->kind != DECLARATION_PROJECTION)
        return STATUS_OK;
    status = table_swap_exists(files->db, d->table, &exists, diag);
    return status == STATUS_OK && !exists
               ? declared_table_create(files->db, d, diag)
               : status;
}

static enum status run_with_new(struct db *db, const struct script *script,
                                struct diag *diag)
{
    const struct event_types *types = script_event_types(script);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    struct arena arena = ARENA_EMPTY;
    struct tables_files files = {.db = db, .arena = &arena};
    enum status status = schema_lock(db, diag);

    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].tables_file != NULL)
            tables_files_add(&files, &types->listeners[i]);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = add_if_new(&files, &list[i], diag);
    if (status == STATUS_OK)
        status = tables_files_create(&files, diag);
    if (status == STATUS_OK)
        status = tables_files_fill(&files, diag);
    arena_free(&arena);
    return db_end(db, status, diag);
}

enum status listener_files_run(struct application *app,
                               const struct script *script, struct diag *diag)
{
    const struct event_types *types = script_event_types(script);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < types->nlisteners; i++)
        status = declared_table_script(app, &types->listeners[i], diag);
    return status == STATUS_CONFIG ? run_with_new(app->db, script, diag)
                                   : status;
}
