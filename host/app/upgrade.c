#include "app/upgrade.h"

#include "app/application_steps.h"
#include "app/running_hosts.h"
#include "store/schema/roles.h"

/* A start that would be refused must leave the database to the earlier
 * release. */
static enum status check_start(void *arg, struct db *db, struct diag *diag)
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
        .host_timeout_us = running_hosts_timeout(app),
        .check = check_start,
        .arg = app,
    };

    options.schema.log = &app->log;
    return options;
}

enum status upgrade_reach(struct application *app, unsigned needs,
                          const volatile sig_atomic_t *stop, bool *migrated,
                          struct diag *diag)
{
    struct migration_options options = upgrade_options(app);
    struct db *db;
    enum status status = application_reach(app, needs, diag);

    *migrated = status != STATUS_OK && schema_is_older(diag) &&
                (needs & APPLICATION_TABLES) != 0 &&
                app->settings->schema_create;
    if (!*migrated)
        return status;
    options.stop = stop;
    status = application_connect(app->settings, false, &db, diag);
    if (status != STATUS_OK)
        return status;
    status = migration_run(db, &options, diag);
    db_close(db);
    return status == STATUS_OK ? application_reach(app, needs, diag) : status;
}
