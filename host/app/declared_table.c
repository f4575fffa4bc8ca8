#include "app/declared_table.h"

#include "base/memory.h"
#include "engine/rows/registry.h"
#include "store/schema/table_definition.h"

/* Converts the declaration for the schema layer. The caller frees `fields`. */
static struct query_table table_of(const struct declaration *declaration)
{
    struct query_field *fields = mem_alloc((declaration->nfields + 1) *
                                           sizeof(*fields));

    for (size_t i = 0; i < declaration->nfields; i++) {
        const struct declaration_field *field = &declaration->fields[i];

        fields[i] = (struct query_field){
            .name = field->name,
            .kind = declaration_field_kind(field->type),
            .precision = field->precision,
            .scale = field->scale,
            .unique = field->unique,
            .unindexed = field->unindexed,
        };
    }
    return (struct query_table){
        .projection = declaration->name,
        .name = declaration->table,
        .fields = fields,
        .nfields = declaration->nfields,
    };
}

enum status declared_table_prepare(struct application *app,
                                   const struct declaration *declaration,
                                   struct diag *diag)
{
    const struct query_table table = table_of(declaration);
    enum status status = query_table_prepare(
        app->db, &app->settings->names, &table, app->settings->schema_create,
        diag);

    mem_free((void *)table.fields);
    return status;
}

enum status declared_table_scratch(struct db *db, const struct names *names,
                                   const struct declaration *declaration,
                                   struct diag *diag)
{
    const struct query_table table = table_of(declaration);
    struct query_field *fields = (struct query_field *)table.fields;
    enum status status;

    for (size_t i = 0; i < table.nfields; i++)
        fields[i].unindexed = !fields[i].unique;
    status = query_table_prepare(db, names, &table, true, diag);
    mem_free(fields);
    return status;
}

enum status declared_table_create(struct db *db,
                                  const struct declaration *declaration,
                                  struct diag *diag)
{
    const struct query_table table = table_of(declaration);
    enum status status = query_table_create(db, &table, diag);

    mem_free((void *)table.fields);
    return status;
}

/* Inspects the table, and describes any mismatch in `diag`. */
static enum status check_table(struct application *app,
                               const struct declaration *declaration,
                               enum query_table_state *state, struct diag *diag)
{
    const struct query_table table = table_of(declaration);
    enum status status = query_table_inspect(app->db, &app->settings->names,
                                             &table, state, diag);

    mem_free((void *)table.fields);
    return status;
}

enum status declared_table_unfit(struct application *app,
                                 const struct declaration *declaration,
                                 bool *unfit, struct diag *diag)
{
    enum query_table_state state = QUERY_TABLE_FITS;
    enum status status = STATUS_OK;

    if (declaration->kind == DECLARATION_PROJECTION)
        status = check_table(app, declaration, &state, diag);
    *unfit = status == STATUS_OK && state != QUERY_TABLE_FITS;
    return status;
}

enum status declared_table_fault(struct application *app,
                                 const struct declaration *declaration,
                                 bool *missing, struct diag *diag)
{
    enum query_table_state state = QUERY_TABLE_FITS;
    enum status status = check_table(app, declaration, &state, diag);

    *missing = status == STATUS_OK && state == QUERY_TABLE_MISSING;
    return status == STATUS_OK && state != QUERY_TABLE_FITS ? STATUS_CONFIG
                                                            : status;
}

enum status declared_table_check(struct application *app,
                                 const struct declaration *d, bool *missing,
                                 struct diag *diag)
{
    struct diag ignored;
    enum status status;

    *missing = false;
    if (!app->settings->schema_create)
        return declared_table_prepare(app, d, diag);
    status = declared_table_fault(app, d, missing, diag);
    if (!*missing)
        return status;
    status = query_table_check_new(
        app->db, &app->settings->names,
        &(struct query_table){.projection = d->name, .name = d->table}, diag);
    /* Another host may have created and used the table since. */
    if (status == STATUS_CONFIG &&
        declared_table_fault(app, d, missing, &ignored) == STATUS_OK)
        return STATUS_OK;
    return status;
}

enum status declared_table_change(struct application *app,
                                  const struct declaration *declaration,
                                  struct query_table_change *change,
                                  struct diag *diag)
{
    const struct query_table table = table_of(declaration);
    enum status status;

    change->db = app->db;
    change->table = &table;
    status = query_table_change(change, diag);
    change->table = NULL;
    mem_free((void *)table.fields);
    return status;
}

enum status declared_table_check_columns(struct application *app,
                                         const struct declaration *declaration,
                                         struct diag *diag)
{
    const struct query_table table = table_of(declaration);
    enum status status = query_table_change_check_columns(
        &(struct query_table_change){.db = app->db, .table = &table}, diag);

    mem_free((void *)table.fields);
    return status;
}

/* A consumer that is paused or lacks history waits for an operator. */
static bool would_run(const struct consumer_row *row)
{
    return row->state == CONSUMER_RUNNING ||
           row->state == CONSUMER_REBUILDING ||
           (row->state == CONSUMER_HALTED &&
            row->halt_reason != HALT_MISSING_HISTORY);
}

enum status declared_table_read_change(struct application *app,
                                       const struct declaration *declaration,
                                       struct fingerprint_change *change,
                                       bool *runs, struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION,
                                       declaration->name};
    struct consumer_row row = {.exists = false};
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    db_rollback(app->db);
    *change = fingerprint_compare(&row.fingerprint, &declaration->fingerprint);
    *runs = row.exists && would_run(&row);
    return status;
}

enum status declared_table_on_change(struct application *app,
                                     const struct declaration *declaration,
                                     bool *rebuilds, struct diag *diag)
{
    struct fingerprint_change change;
    bool runs;
    enum status status;

    *rebuilds = false;
    if (!declaration->rebuild_on_change || !app->settings->schema_create ||
        declaration->kind != DECLARATION_PROJECTION)
        return STATUS_OK;
    status = declared_table_read_change(app, declaration, &change, &runs, diag);
    if (status != STATUS_OK || !runs || !change.part[FINGERPRINT_SHAPE])
        return status;
    return declared_table_unfit(app, declaration, rebuilds, diag);
}

enum status declared_table_script(struct application *app,
                                  const struct declaration *declaration,
                                  struct diag *diag)
{
    return declaration->tables_file != NULL && app->settings->schema_create
               ? declared_table_script_in(app->db, declaration, diag)
               : STATUS_OK;
}

enum status declared_table_script_in(struct db *db,
                                     const struct declaration *declaration,
                                     struct diag *diag)
{
    const enum status status = table_definition_run(db, declaration->tables_sql,
                                                    diag);

    if (status != STATUS_PERMANENT)
        return status;
    diag->status = STATUS_CONFIG;
    return diag_wrap(diag, "tables of '%s' (%s)", declaration->name,
                     declaration->tables_file);
}

bool declared_table_made(struct application *app,
                         const struct declaration *declaration,
                         enum status *status, struct diag *diag)
{
    if (*status != STATUS_FAILED || declaration->tables_file == NULL ||
        !app->settings->schema_create || *db_missing_table(app->db) == '\0')
        return false;
    *status = declared_table_script(app, declaration, diag);
    return *status == STATUS_OK;
}
