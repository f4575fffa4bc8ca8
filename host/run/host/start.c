#include "run/host/start.h"

#include "app/deploy/apply/contest.h"
#include "app/deploy/apply/plan_apply.h"
#include "app/deploy/apply/upgrade.h"
#include "app/deploy/plan/plan_rights.h"
#include "app/installation_name.h"
#include "base/system.h"

#define FIRST_PAUSE (CLOCK_SECOND / 200)
#define PAUSE_CAP   (CLOCK_SECOND / 4)

/* Hosts that start together wait for each other briefly. Only longer waits are
 * logged. */
#define QUIET_US (2 * CLOCK_SECOND)

static void pause_for(const struct start *start, int64_t us)
{
    if (start->wait != NULL)
        (void)start->wait(start->wait_arg, us);
    else
        system_sleep(us);
}

static void begin(struct start *start)
{
    if (start->began != 0)
        return;
    start->began = clock_monotonic();
    start->backoff = backoff_make(FIRST_PAUSE, PAUSE_CAP);
}

/* Whether the error is transient. A database that was never reached fails the
 * start at once, because its URL is probably wrong. A database that was reached
 * before is retried. */
static bool is_passing(struct start *start, enum status status)
{
    start->lost |= status == STATUS_LOST;
    return status == STATUS_CONFLICT || status == STATUS_BUSY ||
           status == STATUS_LOST ||
           (start->lost && status == STATUS_UNAVAILABLE);
}

/* Waits after a failed attempt. Returns OK to try again, or the final
 * status. */
static enum status wait_for_others(struct start *start,
                                   const struct application *app,
                                   enum status status, struct diag *diag)
{
    int64_t wait_timeout = application_timeout(app->settings);
    int64_t waited = clock_monotonic() - start->began;

    if (!is_passing(start, status))
        return status;
    if (waited >= wait_timeout && !*start->stop)
        return diag_wrap(diag, "startup has waited for %lld s",
                         (long long)(waited / CLOCK_SECOND));
    if (waited >= QUIET_US && !start->logged) {
        start->logged = true;
        log_write(&app->log, LOG_WARN, NULL,
                  "%s; startup will wait up to %lld s", diag->message,
                  (long long)(wait_timeout / CLOCK_SECOND));
    }
    if (!*start->stop)
        pause_for(start, status == STATUS_CONFLICT && db_is_lock_timeout(diag)
                             ? DB_DDL_PAUSE_US
                             : backoff_next(&start->backoff));
    if (*start->stop)
        return diag_set(
            diag, STATUS_STOPPED,
            "stopped while startup was waiting for other processes");
    return STATUS_OK;
}

static enum status reach(struct start *start, struct application *app,
                         unsigned needs, struct diag *diag)
{
    enum status status = application_reach(app, needs, diag);

    if (status == STATUS_OK || (needs & APPLICATION_TABLES) == 0 ||
        !upgrade_is_due(app, diag))
        return status;
    status = upgrade_check(app, diag);
    if (status == STATUS_OK)
        status = upgrade_reach(app, needs, start->stop, diag);
    /* A migration may take longer than the rest of the start may wait. */
    if (status == STATUS_OK)
        start->began = clock_monotonic();
    return status;
}

enum status start_application(struct start *start,
                              const struct settings *settings, unsigned needs,
                              struct text bundle, struct application *app,
                              struct diag *diag)
{
    enum status status = application_load(settings, needs, bundle, app, diag);
    enum status tried;

    if (status != STATUS_OK)
        return status;
    begin(start);
    do {
        tried = reach(start, app, needs, diag);
        status = wait_for_others(start, app, tried, diag);
    } while (tried != STATUS_OK && status == STATUS_OK);
    if (status == STATUS_PERMANENT && diag->denied && app->script != NULL)
        status = plan_rights_explain(app, diag);
    if (status != STATUS_OK)
        application_close(app);
    return status;
}

/* Reconnects if the previous attempt lost the connection. */
static enum status connect_again(struct application *app, enum status before,
                                 struct diag *diag)
{
    if (before != STATUS_LOST && before != STATUS_UNAVAILABLE)
        return STATUS_OK;
    return db_reopen(app->db, diag);
}

/* A restart must not undo the deployment of later scripts that still run. */
static enum status deploy(struct start *start, struct application *app,
                          struct host_options *options, struct diag *diag)
{
    struct deployment deployment = {.app = app, .script = app->script};
    struct contest contest = {.since = 0};
    enum status status;

    while ((status = contest_start(app, start->levels, &contest, diag)) ==
               STATUS_OK &&
           contest.verdict == CONTEST_WAIT && !*start->stop)
        pause_for(start, PAUSE_CAP);
    options->newest = contest.newest;
    if (status != STATUS_OK || contest.verdict == CONTEST_TAKE)
        return status == STATUS_OK ? plan_apply(&deployment, diag) : status;
    options->deployed = options->yields = true;
    options->levels = contest.levels;
    log_write(
        &app->log, LOG_WARN, NULL,
        "later scripts have been deployed, so this start changes nothing, and "
        "runs only the consumers that these scripts still own; to go back to "
        "them, run `moontide reload --accept`, or stop the newer hosts");
    return STATUS_OK;
}

enum status start_host(struct start *start, struct application *app,
                       const struct host_options *options, struct host **host,
                       struct diag *diag)
{
    struct host_options own = options != NULL
                                  ? *options
                                  : (struct host_options){.deployed = false};
    enum status tried = STATUS_OK;
    enum status status;

    own.stays = !start->levels;
    own.stop = start->stop;
    begin(start);
    do {
        tried = connect_again(app, tried, diag);
        if (tried == STATUS_OK)
            tried = installation_name_apply(app, diag);
        if (tried == STATUS_OK && !own.deployed)
            tried = deploy(start, app, &own, diag);
        if (tried == STATUS_OK)
            tried = host_open(app, &own, host, diag);
        status = wait_for_others(start, app, tried, diag);
    } while (tried != STATUS_OK && status == STATUS_OK);
    return status;
}
