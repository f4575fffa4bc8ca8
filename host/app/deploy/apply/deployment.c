#include "app/deploy/apply/deployment.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/apply/handover_apply.h"
#include "app/deploy/apply/start_now.h"
#include "app/deploy/facts/lost_types.h"
#include "app/feature.h"
#include "app/first_names.h"
#include "app/release_load.h"
#include "model/aggregate/applied_types.h"
#include <string.h>

static enum status record_features(const struct deployment *deployment,
                                   const struct state_table *state,
                                   struct diag *diag)
{
    enum status status = first_names_record(state, deployment->script, diag);

    FEATURE_EACH (f, deployment->app->settings, status == STATUS_OK)
        if (f->deploy.record != NULL)
            status = f->deploy.record(deployment, diag);
    return status;
}

static enum status make_current(const struct deployment *deployment,
                                struct diag *diag)
{
    struct application *app = deployment->app;
    const struct releases all = releases_of(app);
    int64_t now = 0;
    enum status status = deployment->current.number > 0
                             ? fence_add_changed(deployment->fence,
                                                 deployment->previous,
                                                 deployment->script, diag)
                             : STATUS_OK;

    if (status == STATUS_OK)
        status = fence_write(deployment->fence, diag);
    if (status == STATUS_OK)
        status = release_switch(&all, &deployment->offer, diag);
    if (status != STATUS_OK || deployment->worker == NULL)
        return status;
    status = db_now(app->db, &now, diag);
    return status == STATUS_OK
               ? worker_row_write(&all, deployment->worker,
                                  now + app->settings->lease_duration_us, diag)
               : status;
}

enum status deployment_renew(const struct deployment *deployment,
                             struct diag *diag)
{
    struct application *app = deployment->app;
    const struct releases all = releases_of(app);
    int64_t now = 0;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    if (status == STATUS_OK)
        status = release_renew(&all, &deployment->offer,
                               now + app->settings->lease_duration_us, diag);
    return db_end(app->db, status, diag);
}

/* A restart has no offer that keeps other deployments out.  */
static enum status check_current(const struct deployment *deployment,
                                 struct diag *diag)
{
    const struct releases all = releases_of(deployment->app);
    struct release_head head;
    const enum status status = release_read_head(&all, &head, diag);

    if (status == STATUS_OK &&
        (strcmp(head.current.id, deployment->current.id) != 0 ||
         (head.offer.state == RELEASE_BEGUN && !head.offer.expired)))
        return diag_set(diag, STATUS_CONFLICT,
                        "another deployment is in progress");
    return status;
}

enum status deployment_begin(struct deployment *deployment, struct diag *diag)
{
    if (deployment->offer.number == 0)
        return check_current(deployment, diag);
    deployment->offer.state = RELEASE_BEGUN;
    return deployment_renew(deployment, diag);
}

static enum status activate(const struct deployment *deployment,
                            struct start_now *starts, struct diag *diag)
{
    const struct script *script = deployment->script;
    struct activations activations = {.deployment = deployment};
    struct moves moves;
    size_t count, naggregates;
    const struct declaration *list = script_declarations(script, &count);
    const struct declaration *aggregates = script_aggregates(script,
                                                             &naggregates);
    enum status status = activations_begin(&activations, list, count, diag);

    if (status == STATUS_OK)
        status = handover_lock(&activations, &moves, diag);

    if (status == STATUS_OK)
        status = lineage_write(&activations.state, &activations.manifest,
                               script, &activations.lineage, diag);

    if (status == STATUS_OK)
        status = activations_apply(&activations, diag);
    if (status == STATUS_OK)
        status = handover_apply(deployment, &moves, diag);

    if (status == STATUS_OK)
        status = start_now_write(starts, diag);
    if (status == STATUS_OK)
        status = applied_types_write(&activations.state, aggregates,
                                     naggregates, diag);
    if (status == STATUS_OK)
        status = record_features(deployment, &activations.state, diag);
    if (status == STATUS_OK)
        status = make_current(deployment, diag);
    status = db_end(deployment->app->db, status, diag);
    activations_free(&activations);
    return status;
}

enum status deployment_activate(struct deployment *deployment,
                                struct diag *diag)
{
    struct start_now starts = {.app = deployment->app,
                               .script = deployment->script};
    struct fence fence = {.app = deployment->app};
    enum status status = lost_types_record(deployment->app, deployment->script,
                                           diag);

    deployment->fence = &fence;
    if (status == STATUS_OK)
        status = start_now_read(&starts, diag);
    if (status == STATUS_OK)
        status = activate(deployment, &starts, diag);
    deployment->fence = NULL;
    fence_free(&fence);
    start_now_free(&starts);
    return status;
}
