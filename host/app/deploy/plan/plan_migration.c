#include "app/deploy/plan/plan_migration.h"

#include "app/application_steps.h"
#include "app/first_names.h"
#include "store/migration/migration.h"

static enum status open_preview(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    const struct schema_options schema = application_schema(app->settings);
    struct db *db;
    enum status status = application_connect(app->settings, true, &db, diag);

    if (status == STATUS_OK)
        status = application_attach_unchecked(app, db, diag);
    if (status == STATUS_OK)
        status = migration_preview(db, &schema, app->catalog, &plan->absent,
                                   diag);
    if (status == STATUS_OK)
        status = application_reconnected(app, diag);
    return status == STATUS_OK ? first_names_read(app, plan->script, diag)
                               : status;
}

static void announce(struct plan *plan)
{
    plan_add(
        plan, CHANGE_MIGRATION, NULL,
        "the tables' owner must migrate the database to schema version %d, "
        "which "
        "the earlier release cannot open; back it up, and stop all hosts first",
        SCHEMA_VERSION);
    if (!plan->app->settings->schema_create)
        plan_add(plan, CHANGE_ENVIRONMENT, NULL,
                 "schema.create is off, so a start does not migrate; apply the "
                 "output of "
                 "`moontide schema print`, and run `moontide schema upgrade`");
}

enum status plan_migration_make(struct plan *plan, struct diag *diag)
{
    enum status status = open_preview(plan, diag);

    plan->before_migration = true;
    if (status == STATUS_OK) {
        announce(plan);
        status = plan_make(plan, diag);
    }
    application_disconnect(plan->app);
    return status;
}
