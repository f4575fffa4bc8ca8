/*
 * Host jobs -- the tasks that a host runs for jobs.
 */
#ifndef HOST_FEATURE_JOBS_HOST_JOBS_H
#define HOST_FEATURE_JOBS_HOST_JOBS_H

#include "run/host/host_tasks.h"
#include "run/upkeep/cleanup.h"

/** Runs the deferred listeners, their upkeep, and the listeners that wait for
 * HTTP responses. */
extern const struct host_task host_jobs_task;
/** Emits the events of due schedules, and those that were requested in SQL. */
extern const struct host_task host_intake_task;
extern const struct cleanup_kind host_jobs_cleanup;

/** Whether the host serves job requests, and its last attempt did not fail. */
bool host_intake_takes_requests(const struct host *host);

#endif
