/*
 * Job input -- reads the events of claimed jobs, and the keys of their earlier
 * HTTP calls. The queries share the round trip of the queued statements.
 */
#ifndef HOST_FEATURE_JOBS_JOB_INPUT_H
#define HOST_FEATURE_JOBS_JOB_INPUT_H

#include "feature/jobs/job_batch.h"

/** Sends the queue, sets each task's delivery id, and returns one event per
 * task in the batch's arena. An event with an `error` must not reach a handler.
 */
enum status job_input_load(const struct job_batch *batch, struct task **tasks,
                           size_t count, struct typed_event **events,
                           struct diag *diag) MUST_CHECK;

#endif
