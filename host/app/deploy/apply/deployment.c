#include "app/deploy/apply/deployment.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/apply/handover_apply.h"
#include "app/deploy/apply/missed_record.h"
#include "app/deploy/facts/lost_types.h"
#include "app/feature.h"
#include "app/first_names.h"
#include "model/aggregate/applied_types.h"
#include "sql_statements.h"

/* Missing leases are created first, so that none can be taken unfenced. */
enum status deployment_fence(const struct deployment *deployment,
                             const struct consumer_name *name, bool all,
                             struct diag *diag)
{
    struct application *app = deployment->app;
    const struct text type = text_of(name->type),
                      consumer = text_of(name->name);
    const struct db_value insert[] = {db_texts(&type, 1),
                                      db_texts(&consumer, 1),
                                      db_integer(app->settings->partitions)};
    const struct db_value update[] = {
        db_text_value(type), db_text_value(consumer),
        db_texts(deployment->instances, all ? 0 : deployment->ninstances)};
    enum status status = db_write(
        app->db, DB_BIND_ALL(SQL_OWNERSHIP_INSERT, insert), diag);

    if (status != STATUS_OK)
        return status;
    return db_write(app->db, DB_BIND_ALL(SQL_OWNERSHIP_FENCE, update), diag);
}

static enum status record_features(const struct deployment *deployment,
                                   const struct state_table *state,
                                   struct diag *diag)
{
    enum status status = first_names_record(state, deployment->script, diag);

    FEATURE_EACH (f, deployment->app->settings, status == STATUS_OK)
        if (f->deploy.record != NULL)
            status = f->deploy.record(state, deployment->script, diag);
    return status;
}

/* Ends the transaction, and lets the features activate their work. */
static enum status finish(const struct deployment *deployment,
                          enum status status, struct diag *diag)
{
    struct application *app = deployment->app;

    status = db_end(app->db, status, diag);
    FEATURE_EACH (f, app->settings, status == STATUS_OK)
        if (f->deploy.activate != NULL)
            status = f->deploy.activate(deployment, diag);
    return status;
}

/* Changes nothing if it sets *taken; see activations_verify. */
static enum status activate(const struct deployment *deployment, bool *taken,
                            struct diag *diag)
{
    const struct script *script = deployment->script;
    struct activations activations = {.deployment = deployment, .whole = true};
    struct moves moves;
    size_t count, naggregates;
    const struct declaration *list = script_declarations(script, &count);
    const struct declaration *aggregates = script_aggregates(script,
                                                             &naggregates);
    enum status status = activations_begin(&activations, list, count, diag);

    if (status == STATUS_OK)
        status = activations_lock_moves(&activations, &moves, diag);
    if (status == STATUS_OK && deployment->newest > 0 &&
        activations.release.newest > deployment->newest &&
        activations.release.number > 0 &&
        activations.release.number < activations.release.newest)
        status = diag_set(diag, STATUS_CONFLICT,
                          "later scripts were deployed during this start");
    if (status == STATUS_OK)
        status = release_write(&activations.state, &activations.manifest,
                               script, script != deployment->app->script,
                               &activations.release, diag);
    if (status == STATUS_OK)
        status = missed_record_open(&activations, &moves, diag);
    if (status == STATUS_OK)
        status = activations_apply(&activations, diag);
    if (status == STATUS_OK)
        status = handover_apply(&activations, &moves, diag);
    if (status == STATUS_OK)
        status = missed_record_close(&activations, &moves, diag);
    if (status == STATUS_OK)
        status = applied_types_write(&activations.state, aggregates,
                                     naggregates, diag);
    if (status == STATUS_OK)
        status = record_features(deployment, &activations.state, diag);
    if (status == STATUS_OK)
        status = activations_verify(&activations, taken, diag);
    if (*taken)
        db_rollback(deployment->app->db);
    else
        status = finish(deployment, status, diag);
    activations_free(&activations);
    return status;
}

enum status deployment_activate(const struct deployment *deployment,
                                struct diag *diag)
{
    enum status status = lost_types_record(deployment->app, deployment->script,
                                           diag);
    bool taken = true;

    while (status == STATUS_OK && taken) {
        taken = false;
        status = activate(deployment, &taken, diag);
    }
    return status == STATUS_OK ? status
                               : diag_append(diag, DEPLOYMENT_INTERRUPTED);
}

enum status deployment_activate_features(const struct deployment *deployment,
                                         struct diag *diag)
{
    struct application *app = deployment->app;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = record_features(deployment, &state, diag);
    return finish(deployment, status, diag);
}
