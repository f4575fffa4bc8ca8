#include "store/topic/events/append_job.h"

#include "base/clock.h"

#include <string.h>

#define AFTER_MAX_S (INT64_C(36500) * 86400)
#define UNIQUE_MAX  255

static enum status refuse_after(struct diag *diag)
{
    return diag_set(diag, STATUS_INVALID,
                    "after must be a duration from 0 to 100 years, like "
                    "\"10m\" or a number of seconds");
}

enum status append_job_after(struct append_job *job, struct text duration,
                             struct diag *diag)
{
    if (clock_parse_duration(duration, &job->after_us, NULL) != STATUS_OK)
        return refuse_after(diag);
    return STATUS_OK;
}

enum status append_job_seconds(struct append_job *job, double seconds,
                               struct diag *diag)
{
    if (!(seconds >= 0 && seconds <= (double)AFTER_MAX_S))
        return refuse_after(diag);
    job->after_us = (int64_t)(seconds * (double)CLOCK_SECOND);
    return STATUS_OK;
}

enum status append_job_at(struct append_job *job, struct text time,
                          struct diag *diag)
{
    job->has_at = true;
    if (clock_parse(time, &job->at, diag) != STATUS_OK)
        return diag_wrap(diag, "at");
    return STATUS_OK;
}

enum status append_job_priority(struct append_job *job, double priority,
                                struct diag *diag)
{
    if (!(priority >= -APPEND_PRIORITY_MAX &&
          priority <= APPEND_PRIORITY_MAX) ||
        priority != (int)priority)
        return diag_set(diag, STATUS_INVALID,
                        "priority must be a whole number from -%d to %d",
                        APPEND_PRIORITY_MAX, APPEND_PRIORITY_MAX);
    job->priority = (int)priority;
    return STATUS_OK;
}

enum status append_job_check(const struct append_job *job, struct diag *diag)
{
    const struct text unique = job->unique;
    struct append_job unused;

    if (job->after_us < 0 || job->after_us > AFTER_MAX_S * CLOCK_SECOND)
        return refuse_after(diag);
    if (job->after_us > 0 && job->has_at)
        return diag_set(diag, STATUS_INVALID,
                        "after and at cannot be combined; omit one of them");
    if (job->replace && unique.data == NULL)
        return diag_set(diag, STATUS_INVALID, "replace requires a unique text");
    if (unique.data != NULL &&
        (unique.len == 0 || memchr(unique.data, '\0', unique.len) != NULL ||
         !text_utf8_valid(unique) || text_utf8_length(unique) > UNIQUE_MAX))
        return diag_set(diag, STATUS_INVALID,
                        "a unique text must have 1 to %d characters of UTF-8 "
                        "without NUL",
                        UNIQUE_MAX);
    return append_job_priority(&unused, job->priority, diag);
}

const char *append_job_option(const struct append_job *job)
{
    if (job->after_us != 0 || job->has_at)
        return job->has_at ? "at" : "after";
    if (job->unique.data != NULL || job->replace)
        return "unique";
    return job->priority != 0 ? "priority" : NULL;
}

int64_t append_job_due(const struct append_job *job, int64_t now)
{
    int64_t from = job->asked_at != 0 && job->asked_at < now ? job->asked_at
                                                             : now;

    return job->has_at && job->at > from ? job->at : from + job->after_us;
}
