#include "app/rebuild/shadow_tables.h"

#include "model/projection/sql_projection.h"
#include "sql_statements.h"
#include "store/schema/table_definition.h"
#include "store/schema/table_swap.h"

static enum status run_file(struct db *db, const struct declaration *d,
                            struct diag *diag)
{
    struct sql_redirect redirect;
    struct buffer ddl = BUFFER_EMPTY;
    enum status status;

    sql_redirect_init(&redirect, db_dialect(db), d->tables_sql, d->suffix);
    status = sql_redirect_ddl(&redirect, d->tables_sql, &ddl, diag);
    if (status == STATUS_OK)
        status = table_definition_run(db, buffer_text(&ddl), diag);
    buffer_free(&ddl);
    sql_redirect_free(&redirect);
    return status == STATUS_OK ? status : diag_wrap(diag, "%s", d->tables_file);
}

static enum status check_emptied(const struct sql_redirect *redirect,
                                 struct diag *diag)
{
    for (size_t i = 0; i < redirect->ntables; i++)
        if (!redirect->tables[i].emptied)
            return diag_set(
                diag, STATUS_INVALID,
                "it does not run `DELETE FROM %.*s`, so that table may have "
                "rows that a replay would lose; add the statement, move the "
                "table out of the `tables` file, or use --force",
                TEXT_ARGS(redirect->tables[i].name));
    return STATUS_OK;
}

static enum status run_reset(struct application *app,
                             const struct script *script,
                             const struct declaration *d, bool force,
                             struct diag *diag)
{
    struct sql_projection *projection = sql_projection_new(
        d, script_handler((struct script *)script), app->db, NULL);
    const struct sql_redirect *redirect = sql_projection_isolate(projection,
                                                                 app->db);
    const struct applier applier = sql_projection_applier(projection);
    struct failure failure = {.reason = ""};
    enum status status = applier.ops->reset(applier.self, app->db, &failure,
                                            diag);

    if (status == STATUS_FAILED && failure.reason[0] != '\0')
        diag_set(diag, status, "%s", failure.reason);
    if (status == STATUS_OK)
        status = db_flush(app->db, NULL, diag);
    if (status == STATUS_OK && !force)
        status = check_emptied(redirect, diag);
    /* The queue may still refer to the projection's statements. */
    if (status != STATUS_OK)
        db_rollback(app->db);
    applier.ops->end(applier.self);
    sql_projection_free(projection);
    return status == STATUS_OK ? status : diag_wrap(diag, "reset");
}

enum status shadow_tables_create(struct application *app,
                                 const struct script *script,
                                 const struct declaration *declaration,
                                 const char *set, bool force, struct diag *diag)
{
    struct declaration d = *declaration;
    enum status status;

    d.suffix = table_swap_suffix(set);
    status = run_file(app->db, &d, diag);
    if (status == STATUS_OK)
        status = run_reset(app, script, &d, force, diag);
    if (!applier_is_fault(status))
        return status;
    diag->status = STATUS_REFUSED;
    return diag_wrap(diag, "sql_projection '%s' cannot be rebuilt side by side",
                     d.name);
}

enum status shadow_tables_count(struct application *app,
                                const struct declaration *d, const char *set,
                                size_t *count, size_t *missing,
                                struct diag *diag)
{
    struct sql_redirect redirect;
    struct buffer name = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    sql_redirect_init(&redirect, db_dialect(app->db), d->tables_sql,
                      table_swap_suffix(set));
    *count = redirect.ntables;
    *missing = 0;
    for (size_t i = 0; status == STATUS_OK && i < redirect.ntables; i++) {
        int64_t one;
        bool found = false;

        buffer_clear(&name);
        status = sql_redirect_table(&redirect, redirect.tables[i].name, &name,
                                    diag);
        if (status == STATUS_OK)
            status = db_query_int64(
                app->db, SQL(SWAP_SET_HAS, db_string(""), db_string(name.data)),
                &one, &found, diag);
        *missing += !found;
    }
    buffer_free(&name);
    sql_redirect_free(&redirect);
    return status;
}
