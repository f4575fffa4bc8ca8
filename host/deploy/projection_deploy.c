#include "deploy/projection_deploy.h"

#include "app/declared_table.h"
#include "consumer/store/code_mark.h"
#include "consumer/store/former.h"
#include "deploy/deploy_tables.h"
#include "rebuild/projection_rename.h"
#include "rebuild/side_by_side.h"

static enum status check_on_change(struct application *app,
                                   const struct script *script,
                                   const struct declaration *d,
                                   struct diag *diag)
{
    struct fingerprint_change change;
    bool runs, defers, due;
    enum status status = declared_table_read_change(app, d, &change, &runs,
                                                    diag);

    if (status != STATUS_OK)
        return status;
    due = runs && (change.verdict == FINGERPRINT_CHANGED ||
                   change.verdict == FINGERPRINT_REBUILD_DUE);
    if (!due && d->nrenamed_from > 0)
        status = projection_rename_rebuild_due(app, script, d, &due, diag);
    if (status != STATUS_OK || !due)
        return status;
    status = side_by_side_read_defers(app, d, &defers, diag);
    if (status == STATUS_OK && !defers)
        status = rebuild_run_check(app, script, d, diag);
    if (status == STATUS_REFUSED)
        diag_wrap(diag, "%s:%d: on_change", d->file, d->line);
    return status;
}

static enum status mark_code(struct application *app,
                             const struct declaration *d, struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct consumer_row row;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = registry_read(app->db, app->catalog, &name, &row, diag);
    if (status == STATUS_OK)
        status = code_mark_deploy(app->db, app->catalog, &row, &d->fingerprint,
                                  diag);
    if (status == STATUS_OK)
        status = db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    return status;
}

/* All workers of a host update the mark at the same time, so a conflict is
 * retried. */
static enum status update_mark(struct application *app,
                               const struct declaration *d, struct diag *diag)
{
    enum status status = mark_code(app, d, diag);

    return status == STATUS_CONFLICT ? mark_code(app, d, diag) : status;
}

enum status projection_deploy(struct application *app,
                              const struct script *script, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].rebuild_on_change)
            status = check_on_change(app, script, &list[i], diag);
    if (status == STATUS_OK)
        status = projection_rename(app, script, diag);
    if (status == STATUS_OK)
        status = side_by_side_on_change(app, script, diag);
    /* Skip declarations in a side-by-side rebuild: their code writes to the
     * second table, not the live one. */
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        bool skip = !declaration_is_projection(&list[i]);

        if (!skip)
            status = side_by_side_read_defers(app, &list[i], &skip, diag);
        if (status == STATUS_OK && !skip)
            status = update_mark(app, &list[i], diag);
    }
    return status;
}

enum status projection_deploy_lost(struct application *app,
                                   const struct declaration *d, bool *lost,
                                   struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    const char *successor = NULL;
    struct arena arena = ARENA_EMPTY;
    struct consumer_row row;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = registry_read(app->db, app->catalog, &name, &row, diag);
    if (status == STATUS_OK && !row.exists)
        status = former_read(app->db, app->catalog, d->name, &arena, &successor,
                             diag);
    db_rollback(app->db);
    *lost = status == STATUS_OK && !row.exists && successor == NULL;
    arena_free(&arena);
    if (!*lost)
        return status;
    status = projection_rename(app, app->script, diag);
    return status == STATUS_OK ? deploy_tables_of(app, d, diag) : status;
}
