/* The hooks of this feature; see app/feature.h. */
#include "app/deploy/apply/contest.h"
#include "app/deploy/apply/deployment.h"
#include "app/deploy/facts/script_record.h"
#include "app/feature.h"
#include "app/ops/ops.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "feature/jobs/host_jobs.h"
#include "feature/jobs/job_gaps.h"
#include "feature/jobs/job_past.h"
#include "feature/jobs/job_roster.h"
#include "feature/jobs/job_types.h"
#include "feature/jobs/op_schedules.h"
#include "feature/jobs/plan_jobs.h"
#include "feature/jobs/schedule_event.h"
#include "feature/jobs/schedules.h"
#include "feature/jobs/status_jobs.h"
#include "model/typed/job_routes.h"

static enum status record_roster(const struct state_table *state,
                                 const struct script *script, struct diag *diag)
{
    return job_roster_write(state, script_event_types(script),
                            script_version(script), diag);
}

static enum status deploy_routes(void *arg, struct diag *diag)
{
    const struct typed_env *env = arg;
    const struct state_table state = state_table_of(env->db, env->names);
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = job_gaps_open(env, &state, diag);
    if (status == STATUS_OK)
        status = job_routes_deploy(env, diag);
    if (status == STATUS_OK)
        status = job_past_record_renames(env, diag);
    status = db_end(env->db, status, diag);
    return status == STATUS_OK ? job_gaps_close(env, &state, diag) : status;
}

/* Makes the scripts the owner of their typed events and schedules. */
static enum status activate_jobs(const struct deployment *deployment,
                                 struct diag *diag)
{
    struct application *app = deployment->app;
    const struct script *script = deployment->script;
    struct arena arena = ARENA_EMPTY;
    struct typed_env env = typed_events_env(app, script, &arena);
    bool alone = false;
    enum status status = STATUS_OK;

    /* Hosts that start together can deadlock on the routes. */
    if (typed_uses_jobs(env.types))
        status = tries_run(app->db, deploy_routes, &env, diag);
    arena_free(&arena);
    if (status == STATUS_OK && script_schedules(script)->count > 0)
        status = script_record_is_alone(app, script, &alone, diag);
    if (status != STATUS_OK)
        return status;
    return schedules_deploy(app, script, deployment->accept, alone, diag);
}

/* Adds the schedules that a later deployment has removed, and the typed events
 * that it has given further listeners. */
static enum status count_superseded(struct application *app,
                                    struct contest_superseded *superseded,
                                    struct diag *diag)
{
    const struct schedule_declarations *list = script_schedules(app->script);
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, app->script, &arena);
    struct schedule_rows rows = {.count = 0};
    struct job_routes routes;
    int64_t now;
    enum status status = job_routes_read(&env, &routes, &now, diag);

    for (size_t i = 0; status == STATUS_OK && i < routes.count; i++)
        if (i == 0 ||
            strcmp(routes.items[i].type, routes.items[i - 1].type) != 0)
            contest_count_superseded(
                superseded, "event type",
                typed_find(env.types, text_of(routes.items[i].type))->name);
    if (status == STATUS_OK && list->count > 0)
        status = schedule_store_list(&env, &rows, diag);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        if (schedule_store_find(&rows, list->items[i].name) == NULL)
            contest_count_superseded(superseded, "schedule",
                                     list->items[i].name);
    arena_free(&arena);
    return status;
}

extern const struct op op_jobs[], op_job_requests[];

const struct feature jobs_feature = {
    .ops = (const struct op *const[]){op_jobs, op_job_requests, op_schedules,
                                      NULL},
    .deploy.phase[FEATURE_CHECK_SCRIPTS] = schedule_event_check,
    .deploy.phase[FEATURE_ACCEPT_TYPES] = job_types_accept,
    .deploy.plan[FEATURE_BEFORE_CONSUMERS] = plan_jobs_schedules,
    .deploy.plan[FEATURE_BEFORE_ARCHIVES] = job_types_inspect,
    .deploy.plan[FEATURE_BEFORE_CONTRACTS] = plan_jobs_listeners,
    .deploy.record = record_roster,
    .deploy.activate = activate_jobs,
    .deploy.superseded = count_superseded,
    .tasks = (const struct host_task *const[]){&host_intake_task,
                                               &host_jobs_task, NULL},
    .status = &status_jobs_part,
    .cleanup = &host_jobs_cleanup,
};
