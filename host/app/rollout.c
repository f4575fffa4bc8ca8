#include "app/rollout.h"

#include "app/running_hosts.h"
#include "driver/db/db_queue_query.h"
#include "model/delivery_id.h"
#include "model/saga/saga_step_operate.h"
#include "sql_statements.h"

/* The first release that marks events. It does not follow the version. */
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
    const struct operate_env env = {.db = app->db, .clock = &app->clock};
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
    enum status status = state_table_open(&state, app->db,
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
    if (older != app->rollout.has_older || !state.readable)
        app->rollout.may_check = !older && state.readable;
    app->rollout.has_older = older;
    rollout_apply(app);
    return STATUS_OK;
}

enum status rollout_start(struct application *app, struct diag *diag)
{
    return review(app, true, diag);
}

static bool is_due(struct application *app)
{
    return clock_now(&app->clock) - app->rollout.reviewed_at >=
           running_hosts_timeout(app);
}

enum status rollout_step(struct application *app, bool busy, struct diag *diag)
{
    return is_due(app) && (busy || app->rollout.has_older)
               ? review(app, app->rollout.has_older, diag)
               : STATUS_OK;
}

static enum status take_release(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct rollout_check *check = arg;
    char release[32];

    (void)diag;
    text_clean(db_get_text(row, 2), release, sizeof(release));
    check->differs |= strverscmp(release, RELEASE) < 0;
    return STATUS_OK;
}

static enum status take_installation(void *arg, struct db_rows *row,
                                     struct diag *diag)
{
    struct rollout_check *check = arg;
    const struct installation *known = &check->app->installation;
    const size_t i = check->rows++;

    (void)diag;
    check->differs |= i >= known->count ||
                      !text_equal(db_get_text(row, 0),
                                  text_of(known->rows[i].name)) ||
                      !text_equal(db_get_text(row, 1),
                                  text_of(known->rows[i].key)) ||
                      !text_equal(db_get_text(row, 2),
                                  text_of(known->rows[i].value));
    return STATUS_OK;
}

enum status rollout_check_queue(struct application *app,
                                struct rollout_check *check, struct diag *diag)
{
    const struct db_value kinds[] = {db_string(RUNNING_HOSTS_KIND),
                                     db_string(INSTALLATION_KIND)};
    const db_row_fn takes[] = {take_release, take_installation};
    enum status status = STATUS_OK;

    *check = (struct rollout_check){.app = app,
                                    .queued = is_due(app) &&
                                              app->rollout.may_check &&
                                              !app->rollout.has_older};
    if (!check->queued)
        return rollout_step(app, true, diag);
    for (size_t i = 0; status == STATUS_OK && i < 2; i++)
        status = db_queue_query(app->db, SQL(STATE_OF_KIND, kinds[i]), takes[i],
                                check, -1, diag);
    return status;
}

bool rollout_check_end(struct rollout_check *check)
{
    struct application *app = check->app;

    if (!check->queued)
        return true;
    /* The record of a killed host stays, and would fail each further check. */
    app->rollout.may_check = !check->differs &&
                             check->rows == app->installation.count;
    if (app->rollout.may_check)
        rollout_apply(app);
    return app->rollout.may_check;
}

enum status rollout_require_end(struct application *app, const char *what,
                                struct diag *diag)
{
    struct state_table state;
    bool older = false;
    enum status status = state_table_open(&state, app->db,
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
