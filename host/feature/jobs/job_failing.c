#include "feature/jobs/job_failing.h"

#include "feature/jobs/job_error.h"

/* Number of characters of the recorded error that describe the failure of
 * on_failed. */
#define HOOK_ERROR_CHARS 500

void job_failing_begin(struct job *job, const struct declaration *listener,
                       int64_t now)
{
    job->gave_up = listener->delivery.on_failed ? job->error : NULL;
    job->hook_tries = 0;
    job_set(job, job->gave_up != NULL ? JOB_FAILING : JOB_FAILED, now);
}

void job_failing_end(struct job *job, int64_t now)
{
    job_error_set(job, job->gave_up);
    job_set(job, JOB_FAILED, now);
}

void job_failing_abandon(struct job *job, int64_t now, struct arena *arena)
{
    const struct text why = text_of(job->error != NULL ? job->error : "");
    struct failure failure;

    failure_recorded(&failure, text_of(job->gave_up));
    failure_add(&failure, "; on_failed also failed: %.*s",
                (int)text_utf8_prefix_chars(why, HOOK_ERROR_CHARS), why.data);
    job_error_set(job, arena_string(arena, text_of(failure.reason)));
    job->erred = true;
    job_set(job, JOB_FAILED, now);
}
