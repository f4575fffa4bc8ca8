#include "deploy/deploy_tables.h"

#include "app/declared_consumer.h"
#include "app/declared_table.h"
#include "app/inboxes.h"
#include "app/optional_tables.h"
#include "app/publishing.h"
#include "app/tagging.h"
#include "app/typed_events.h"
#include "consumer/store/former.h"
#include "deploy/closing.h"
#include "deploy/contracts.h"
#include "deploy/needed_rights.h"
#include "outcall/http_client.h"
#include "rebuild/old_rows.h"
#include "rebuild/projection_rename.h"
#include "rebuild/side_by_side.h"
#include "schema/statistics.h"

/* Prepares a query table, unless a rebuild will recreate it; see host_open. */
static enum status prepare_query_table(struct application *app,
                                       const struct declaration *declaration,
                                       struct diag *diag)
{
    bool recreate;
    enum status status = declared_table_on_change(app, declaration, &recreate,
                                                  diag);

    if (status == STATUS_OK && !recreate)
        status = side_by_side_read_defers(app, declaration, &recreate, diag);
    if (status != STATUS_OK || recreate)
        return status;
    return declared_table_prepare(app, declaration, diag);
}

static bool has_shape_of(const struct script *former,
                         const struct declaration *declaration)
{
    size_t count = 0;
    const struct declaration *list = former != NULL
                                         ? script_declarations(former, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, declaration->name) == 0)
            return strcmp(list[i].fingerprint.part[FINGERPRINT_SHAPE],
                          declaration->fingerprint.part[FINGERPRINT_SHAPE]) ==
                   0;
    return false;
}

static enum status prepare_tables(struct application *app,
                                  const struct script *script,
                                  const struct script *former,
                                  const struct declaration *declaration,
                                  struct diag *diag)
{
    /* This is a replacement worker; a later deployment may have changed the
     * table. */
    if (declaration_is_projection(declaration) && former == script)
        return STATUS_OK;
    if (declaration_is_projection(declaration)) {
        struct old_rows found;
        enum status status = old_rows_check(app, script, declaration, true,
                                            &found, diag);
        bool skips = status != STATUS_OK || found.renamed ||
                     has_shape_of(former, declaration);
        /* The tables file of another version may not fit the live tables. */
        if (!skips && declaration->kind == DECLARATION_SQL_PROJECTION)
            status = side_by_side_read_defers(app, declaration, &skips, diag);
        if (status != STATUS_OK || skips)
            return status;
    }
    if (declaration->kind == DECLARATION_PROJECTION)
        return prepare_query_table(app, declaration, diag);
    return declared_table_script(app, declaration, diag);
}

enum status deploy_tables_restore(struct application *app,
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
    return status == STATUS_OK ? prepare_tables(app, app->script, NULL, d, diag)
                               : status;
}

static enum status prepare_call_keys(struct application *app, struct diag *diag)
{
    struct http_options *http = http_client_options(app->http);
    enum status status = optional_tables_try(app, TABLE_BIT(TABLE_CALL_KEYS),
                                             &http->keeps_keys, diag);

    if (status == STATUS_OK)
        http->reads_keys = http->keeps_keys ||
                           optional_tables_can_read(app, TABLE_CALL_KEYS);
    return status;
}

static enum status prepare_all(struct application *app,
                               const struct script *script,
                               const struct script *former, struct diag *diag)
{
    size_t count = 0;
    const struct declaration *declarations = script_declarations(script,
                                                                 &count);
    bool has_state;
    enum status status = publishing_prepare(app, script, diag);

    if (status == STATUS_OK)
        status = inboxes_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = optional_tables_require(app, needed_rights_tables(app, script),
                                         diag);
    if (status == STATUS_OK)
        status = typed_events_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = declared_consumer_prepare_commands(app, script, diag);
    if (status == STATUS_OK)
        status = optional_tables_try(app, TABLE_BIT(TABLE_FAILURE_TRACES),
                                     &app->has_failure_traces, diag);
    if (status == STATUS_OK)
        status = optional_tables_try(app, TABLE_BIT(TABLE_STATE), &has_state,
                                     diag);
    if (status == STATUS_OK && app->settings->http_allow != NULL &&
        app->settings->http_allow[0] != NULL)
        status = prepare_call_keys(app, diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < count; i++) {
        const struct declaration *declaration = &declarations[i];

        status = prepare_tables(app, script, former, declaration, diag);
        if (status != STATUS_OK)
            return diag_wrap(diag, "%s:%d", declaration->file,
                             declaration->line);
    }
    return STATUS_OK;
}

enum status deploy_tables_create(struct application *app,
                                 const struct script *script,
                                 const struct script *former, struct diag *diag)
{
    enum status status = optional_tables_survey(app, diag);

    app->typed_version[0] = '\0'; /* a failover may have lost those tables */
    if (status == STATUS_OK)
        status = prepare_all(app, script, former, diag);
    app->tables_surveyed = false;
    return status;
}

enum status deploy_tables_record(struct application *app,
                                 const struct script *script,
                                 const struct script *former, struct diag *diag)
{
    enum status status = former == script ? tagging_add(app, script, diag)
                                          : tagging_prepare(app, script, diag);

    if (status == STATUS_OK)
        status = closing_prepare(app, script, diag);
    if (status == STATUS_OK)
        status = typed_names_update(app, script, diag);
    if (status == STATUS_OK)
        status = contracts_review(app, script, former, diag);
    if (status == STATUS_OK && former == NULL)
        status = statistics_refresh(app->db, &app->settings->names, diag);
    return status;
}

enum status deploy_tables_prepare(struct application *app,
                                  const struct script *script,
                                  const struct script *former,
                                  struct diag *diag)
{
    enum status status = deploy_tables_create(app, script, former, diag);

    return status == STATUS_OK ? deploy_tables_record(app, script, former, diag)
                               : status;
}
