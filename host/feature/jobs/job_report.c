#include "feature/jobs/job_report.h"

/* Number of lock waits before a warning is logged; about 1.5 seconds in
 * total. */
#define QUIET_WAITS 5

static void report_lock(const struct log *log, const struct job *job,
                        struct arena *arena)
{
    if (job->lock_waits > QUIET_WAITS)
        log_write(
            log, LOG_WARN,
            &(struct log_about){.consumer = job->listener, .alike = "lock"},
            "job %s for %s waits for another transaction: %s",
            typed_store_id(arena, &job->id).data, job->type, job->error);
}

/* Whether a job that waited for a retry has given up without a new error,
 * because the listener now allows fewer attempts. */
static bool gives_up(const struct job *job)
{
    return job->read_as == JOB_DELAYED && job->status != JOB_PENDING;
}

static void report_call(const struct log *log, const struct job *job,
                        const struct failure *failure, const char *cause)
{
    const bool last = job->status == JOB_FAILED;

    log_write(log, last ? LOG_ERROR : LOG_WARN,
              &(struct log_about){.consumer = job->listener, .alike = cause},
              "the call for saga '%s' failed: %s; attempt %d, %s", job->key,
              failure->reason, job->attempts,
              last ? "it waits for `moontide sagas retry`"
                   : "it is retried while the step waits");
}

int64_t job_report(const struct log *log, const struct declaration *d,
                   const struct jobs *changed, struct arena *arena)
{
    int64_t failed = 0;

    for (size_t i = 0; i < changed->count; i++) {
        const struct job *job = &changed->items[i];
        bool last = job->status == JOB_FAILED || job->status == JOB_FAILING;
        char cause[FAILURE_CAUSE_SIZE];
        struct failure failure;

        if (!job->erred &&
            (job->status == JOB_DELAYED || job->status == JOB_FAILING))
            report_lock(log, job, arena);
        if (job->status == JOB_PENDING || (!job->erred && !gives_up(job)))
            continue;
        /* A job that ran on_failed was already counted as failed when it gave
         * up. */
        failed += job->status != JOB_FAILED || job->gave_up == NULL;
        failure_recorded(&failure,
                         text_of(job->error != NULL ? job->error : ""));
        failure_cause(&failure, cause);
        if (d->delivery.saga != NULL) {
            report_call(log, job, &failure, cause);
            continue;
        }
        log_write(
            log, last ? LOG_ERROR : LOG_WARN,
            &(struct log_about){.consumer = job->listener, .alike = cause},
            "job %s for %s failed: %s; attempt %d of %d, %s",
            typed_store_id(arena, &job->id).data, job->type, failure.reason,
            job->attempts, d->policy.retry.attempts,
            last ? "giving up; see `moontide jobs`" : "it will be retried");
    }
    return failed;
}
