#include "app/deploy/apply/upgrade.h"

#include "app/application_steps.h"
#include "app/deploy/plan/plan_migration.h"
#include "store/migration/old_hosts.h"
#include "store/schema/roles.h"

/* The plan could not check the tables that the migration has just created. */
static enum status check_rights(void *arg, struct db *db, struct diag *diag)
{
    const struct application *app = arg;
    const struct settings *settings = app->settings;

    return settings->require_safeguards
               ? roles_check(db, &settings->names, ROLE_HOST, diag)
               : STATUS_OK;
}

struct migration_options upgrade_options(struct application *app)
{
    struct migration_options options = {
        .schema = application_schema(app->settings),
        .host_timeout_us = old_hosts_timeout(app->settings->lease_duration_us),
        .check = check_rights,
        .arg = app,
    };

    options.schema.log = &app->log;
    return options;
}

bool upgrade_is_due(const struct application *app, const struct diag *diag)
{
    return schema_is_older(diag) && app->settings->schema_create;
}

static bool has_begun(const struct application *app)
{
    const struct schema_options schema = application_schema(app->settings);
    struct diag ignored;
    struct db *db = NULL;
    const bool begun = application_connect(app->settings, true, &db,
                                           &ignored) == STATUS_OK &&
                       migration_has_begun(db, &schema);

    db_close(db);
    return begun;
}

enum status upgrade_check(struct application *app, struct diag *diag)
{
    struct plan plan = {.app = app,
                        .script = app->script,
                        .occasion = PLAN_START,
                        .role = ROLE_HOST,
                        .skips_sources = true};
    enum status status = app->script != NULL ? plan_migration_make(&plan, diag)
                                             : STATUS_OK;

    if (status == STATUS_OK)
        status = plan_refusal(&plan, diag);
    plan_free(&plan);
    /* A migration that has begun must finish, and outdates what the plan read.
     */
    if (status == STATUS_OK || has_begun(app))
        return STATUS_OK;
    return diag_wrap(diag,
                     "the database was not migrated; if the remedy needs it, "
                     "upgrade with unchanged scripts first");
}

enum status upgrade_reach(struct application *app, unsigned needs,
                          const volatile sig_atomic_t *stop, struct diag *diag)
{
    struct migration_options options = upgrade_options(app);
    struct db *db;
    enum status status = application_connect(app->settings, false, &db, diag);

    if (status != STATUS_OK)
        return status;
    options.stop = stop;
    status = migration_run(db, &options, diag);
    db_close(db);
    return status == STATUS_OK ? application_reach(app, needs, diag) : status;
}
