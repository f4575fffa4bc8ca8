#include "app/rollout.h"

#include "app/running_hosts.h"
#include "model/delivery_id.h"
#include "model/saga/saga_step_operate.h"

#define RELEASE "0.6.0"
/* Added to a deferral, so that it is rarely written. */
#define SLACK_US (3600 * CLOCK_SECOND)

void rollout_apply(struct application *app)
{
    app->rollout.reviewed_at = clock_now(&app->clock);
    app->ids.unmarked = app->rollout.reviewed_at <
                        delivery_id_deferral(&app->installation);
}

static enum status defer_marks(struct application *app,
                               const struct state_table *state,
                               struct diag *diag)
{
    const int64_t until = clock_now(&app->clock) + ROLLOUT_US;

    if (!state->writable || delivery_id_deferral(&app->installation) >= until)
        return STATUS_OK;
    return installation_set_time(state, DELIVERY_ID_DEFERRAL, until + SLACK_US,
                                 diag);
}

static enum status revive_requests(struct application *app, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    const struct operate_env env = {
        .db = app->db, .catalog = app->catalog, .clock = &app->clock};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].nsteps > 0)
            status = saga_step_operate_revive(&env, list[i].name, diag);
    return status;
}

static enum status review(struct application *app, bool revives,
                          struct diag *diag)
{
    struct state_table state;
    bool older = false;
    enum status status = state_table_open(&state, app->db, app->catalog,
                                          &app->settings->names, diag);

    if (status == STATUS_OK)
        status = running_hosts_before(app, &state, RELEASE, &older, diag);
    if (status == STATUS_OK && older)
        status = defer_marks(app, &state, diag);
    if (status == STATUS_OK && !older && revives)
        status = revive_requests(app, diag);
    if (status == STATUS_OK)
        status = installation_read(&app->installation, &state, diag);
    if (status != STATUS_OK)
        return status;
    app->rollout.has_older = older;
    rollout_apply(app);
    return STATUS_OK;
}

enum status rollout_start(struct application *app, struct diag *diag)
{
    return review(app, true, diag);
}

enum status rollout_step(struct application *app, bool busy, struct diag *diag)
{
    const bool due = clock_now(&app->clock) - app->rollout.reviewed_at >=
                     running_hosts_timeout(app);

    return due && (busy || app->rollout.has_older)
               ? review(app, app->rollout.has_older, diag)
               : STATUS_OK;
}

enum status rollout_require_end(struct application *app, const char *what,
                                struct diag *diag)
{
    struct state_table state;
    bool older = false;
    enum status status = state_table_open(&state, app->db, app->catalog,
                                          &app->settings->names, diag);

    if (status == STATUS_OK)
        status = running_hosts_before(app, &state, RELEASE, &older, diag);
    if (status != STATUS_OK || !older)
        return status;
    return diag_set(diag, STATUS_FAILED,
                    "a host older than " RELEASE " is running, and cannot "
                    "execute %s; upgrade or stop it first (`moontide status` "
                    "lists the hosts): nothing changed",
                    what);
}
