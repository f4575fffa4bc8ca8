/* The hooks of this feature; see app/feature.h. */
#include "app/deploy/apply/deployment.h"
#include "app/feature.h"
#include "app/ops/ops.h"
#include "app/typed_events.h"
#include "feature/jobs/host_jobs.h"
#include "feature/jobs/job_past.h"
#include "feature/jobs/job_subscribe.h"
#include "feature/jobs/job_types.h"
#include "feature/jobs/op_schedules.h"
#include "feature/jobs/plan_jobs.h"
#include "feature/jobs/schedule_event.h"
#include "feature/jobs/schedules.h"
#include "feature/jobs/status_jobs.h"

static enum status record(const struct deployment *deployment,
                          struct diag *diag)
{
    struct application *app = deployment->app;
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, deployment->script,
                                                  &arena);
    enum status status = job_subscribe_deploy(&env, app->settings->application,
                                              diag);

    if (status == STATUS_OK)
        status = job_past_record_renames(&env, diag);
    arena_free(&arena);
    return status == STATUS_OK ? schedules_deploy(app, deployment->script, diag)
                               : status;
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
    .deploy.record = record,
    .unsubscribe = job_subscribe_end,

    .tasks = (const struct host_task *const[]){&host_intake_task,
                                               &host_jobs_task, NULL},
    .status = &status_jobs_part,
    .cleanup = &host_jobs_cleanup,
};
