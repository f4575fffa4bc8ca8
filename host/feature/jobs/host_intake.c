/* Polls for due schedules and for job requests. */
#include "app/typed_events.h"
#include "base/memory.h"
#include "feature/jobs/host_jobs.h"
#include "feature/jobs/job_requests.h"
#include "feature/jobs/schedules.h"
#include "run/host/host_parts.h"

/* Polling interval while other work keeps the host busy, or a lock is taken. */
#define BUSY_POLL_US (CLOCK_SECOND / 20)
/* Polling interval for changes to schedules, such as a resume. */
#define SCHEDULE_POLL_US (CLOCK_SECOND / 2)
/* The longest wait after an error in taking requests. */
#define RETRY_MAX_US (30 * CLOCK_SECOND)

/* All times are monotonic. */
struct host_intake {
    struct host *host;
    bool open;
    bool aligned; /* see schedules_align */
    int64_t schedules_at;
    int64_t *retry_at; /* per schedule; 0 unless its last step has failed */
    struct diag schedule_error;
    bool serves;
    bool stalled; /* the last step for requests has failed */
    int64_t requests_at;
    struct backoff retry;
    struct job_requests requests;
};

static enum status open_intake(void *self, struct diag *diag)
{
    struct host_intake *intake = self;
    const struct script *script = intake->host->app->script;

    (void)diag;
    if (intake->open)
        return STATUS_OK;
    intake->open = true;
    intake->retry_at = mem_alloc(
        script_schedules(script)->count * sizeof(int64_t) + 1);
    intake->retry = backoff_make(CLOCK_SECOND, RETRY_MAX_US);
    intake->serves = job_requests_are_served(script);
    return STATUS_OK;
}

static void close_intake(void *self, int64_t timeout_us)
{
    struct host_intake *intake = self;

    (void)timeout_us;
    mem_free(intake->retry_at);
    *intake = (struct host_intake){.host = intake->host};
}

static bool can_continue(enum status status)
{
    return status == STATUS_OK || status == STATUS_CONFLICT;
}

/* Combines two statuses, so that a success does not hide an earlier conflict.
 */
static enum status add_status(enum status status, enum status next,
                              const struct diag *why, struct diag *diag)
{
    if (next == STATUS_OK)
        return status;
    return diag_set(diag, next, "%s", why->message);
}

static enum status step_schedule(struct host_intake *intake, size_t index,
                                 bool *worked, struct diag *diag)
{
    const struct schedule_declaration
        *s = &script_schedules(intake->host->app->script)->items[index];
    enum status status = schedules_step(intake->host->app, s, worked, diag);

    intake->retry_at[index] = 0;
    if (status == STATUS_OK || backoff_helps(status))
        return status;
    intake->retry_at[index] = clock_monotonic() + SCHEDULES_RETRY_US;
    intake->host->before.failed++;
    diag_set(&intake->schedule_error, STATUS_BUSY,
             "schedule '%s' cannot emit %s, and will try again: %s", s->name,
             s->type, diag->message);
    log_write(&intake->host->app->log, LOG_ERROR,
              &(struct log_about){.alike = s->name}, "%s",
              intake->schedule_error.message);
    return STATUS_OK;
}

static enum status read_schedules(struct host_intake *intake,
                                  const struct typed_env *env,
                                  struct schedule_rows *rows, struct diag *diag)
{
    struct application *app = intake->host->app;
    enum status status = schedule_store_list(env, rows, diag);

    if (intake->aligned)
        return status;
    for (size_t i = 0; status == STATUS_OK && i < rows->count; i++) {
        const struct schedule_declaration *s = schedules_find(
            app->script, rows->items[i].name);

        if (s != NULL)
            status = schedules_align(app, s, &rows->items[i], diag);
    }
    intake->aligned = status == STATUS_OK;
    return intake->aligned ? schedule_store_list(env, rows, diag) : status;
}

static enum status step_schedules(struct host_intake *intake, bool *worked,
                                  struct diag *diag)
{
    struct application *app = intake->host->app;
    const struct schedule_declarations *list = script_schedules(app->script);
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, app->script, &arena);
    struct schedule_rows rows;
    int64_t now = 0, began, wait = SCHEDULE_POLL_US;
    bool fired = false;
    struct diag why;
    enum status status = read_schedules(intake, &env, &rows, diag);

    if (status == STATUS_OK)
        status = application_clock(app, &now, diag);
    if (status != STATUS_OK)
        rows.count = 0;
    began = clock_monotonic();
    for (size_t i = 0; can_continue(status) && i < list->count; i++) {
        const struct schedule_row *row = schedule_store_find(
            &rows, list->items[i].name);

        if (row == NULL || !schedules_is_due(app, &list->items[i], row, now)) {
            intake->retry_at[i] = 0;
            if (row != NULL && row->next_at > now && row->next_at - now < wait)
                wait = row->next_at - now;
        } else if (intake->retry_at[i] <= began) {
            status = add_status(status, step_schedule(intake, i, &fired, &why),
                                &why, diag);
        }
    }
    intake->schedules_at = fired || status != STATUS_OK ? 0 : began + wait;
    *worked |= fired;
    arena_free(&arena);
    if (status == STATUS_OK || backoff_helps(status))
        return status;
    intake->schedules_at = began + SCHEDULES_RETRY_US;
    log_write(&app->log, LOG_ERROR, NULL, "cannot read the schedules: %s",
              diag->message);
    return STATUS_OK;
}

static enum status step_requests(struct host_intake *intake, bool *worked,
                                 struct diag *diag)
{
    bool took = false;
    enum status status = job_requests_step(intake->host->app, &intake->requests,
                                           &took, diag);

    intake->stalled = status != STATUS_OK && !backoff_helps(status);
    if (status == STATUS_OK)
        backoff_reset(&intake->retry);
    *worked |= took;
    intake->host->before.failed += intake->requests.refused;
    intake->requests_at = took ? 0 : clock_monotonic() + BUSY_POLL_US;
    if (!intake->stalled)
        return status;
    log_write(&intake->host->app->log, LOG_ERROR, NULL,
              "cannot take job requests: %s", diag->message);
    intake->requests = (struct job_requests){.waiting = false};
    intake->requests_at = clock_monotonic() + backoff_next(&intake->retry);
    return STATUS_OK;
}

bool host_intake_takes_requests(const struct host *host)
{
    const struct host_intake *intake = host_tasks_self(host, &host_intake_task);

    return intake->serves && !intake->stalled;
}

static size_t count_schedules(const struct host_intake *intake)
{
    return intake->open ? script_schedules(intake->host->app->script)->count
                        : 0;
}

/* A conflict stops no other schedule or request, and is returned at the end. */
static enum status step(void *self, enum status status, bool *worked,
                        struct diag *diag)
{
    struct host_intake *intake = self;
    const int64_t now = clock_monotonic();
    const bool schedules = count_schedules(intake) > 0 &&
                           now >= intake->schedules_at;
    const bool polled = intake->host->carried.no_requests &&
                        host_carried_is_current(intake->host);
    const bool requests = intake->serves &&
                          (now >= intake->requests_at ||
                           (!intake->stalled && !*worked && !polled));
    struct diag why;

    if (can_continue(status) && schedules)
        status = add_status(status, step_schedules(intake, worked, &why), &why,
                            diag);
    if (can_continue(status) && requests)
        status = add_status(status, step_requests(intake, worked, &why), &why,
                            diag);
    return status;
}

static void notify(void *self, enum host_notice notice)
{
    struct host_intake *intake = self;

    if (notice != HOST_WAKES || !intake->open)
        return;
    intake->schedules_at = intake->requests_at = 0;
    memset(intake->retry_at, 0, count_schedules(intake) * sizeof(int64_t));
}

/* False while another host is turning requests into jobs. */
static bool is_idle(const void *self)
{
    return !((const struct host_intake *)self)->requests.waiting;
}

static int64_t due(const void *self, int64_t us)
{
    const struct host_intake *intake = self;
    int64_t left = count_schedules(intake) > 0
                       ? intake->schedules_at - clock_monotonic()
                       : us;

    if (!is_idle(intake) && left > BUSY_POLL_US)
        left = BUSY_POLL_US;
    if (left < 0)
        return 0;
    return left < us ? left : us;
}

static enum status report(const void *self, struct diag *diag)
{
    const struct host_intake *intake = self;

    for (size_t i = 0; i < count_schedules(intake); i++)
        if (intake->retry_at[i] != 0)
            return diag_set(diag, STATUS_BUSY, "%s",
                            intake->schedule_error.message);
    return STATUS_OK;
}

const struct host_task host_intake_task = {
    .size = sizeof(struct host_intake),
    .stage = HOST_EMITS,
    .open = open_intake,
    .step = step,
    .due = due,
    .is_idle = is_idle,
    .report = report,
    .close = close_intake,
    .notify = notify,
};
