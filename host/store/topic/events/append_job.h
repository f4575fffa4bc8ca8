/*
 * Append job -- the options of an emit that apply to the jobs of a typed event.
 * A published message has only the delay.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_APPEND_JOB_H
#define HOST_STORE_TOPIC_EVENTS_APPEND_JOB_H

#include "base/status.h"
#include "base/text.h"

#include <stdint.h>

#define APPEND_PRIORITY_MAX 100

/** If all fields are zero, the jobs are due at once. */
struct append_job {
    int64_t asked_at; /* time of a job request; 0: when the event is stored */
    int64_t after_us; /* delay after the event is stored */
    int64_t at;
    bool has_at;
    struct text unique; /* uniqueness key; .data is NULL if there is none */
    bool replace;       /* replace the waiting job instead of keeping it */
    int priority;       /* a lower number runs first */
};

/** These functions set one option. INVALID names the option. */
enum status append_job_after(struct append_job *job, struct text duration,
                             struct diag *diag) MUST_CHECK;
enum status append_job_seconds(struct append_job *job, double seconds,
                               struct diag *diag) MUST_CHECK;
enum status append_job_at(struct append_job *job, struct text time,
                          struct diag *diag) MUST_CHECK;
enum status append_job_priority(struct append_job *job, double priority,
                                struct diag *diag) MUST_CHECK;

/** INVALID if a value is out of range or the options contradict each other. */
enum status append_job_check(const struct append_job *job,
                             struct diag *diag) MUST_CHECK;

/** The name of an option that is set, or NULL. */
const char *append_job_option(const struct append_job *job);

/** Returns the time at which the job is due, which is never before `now`. */
int64_t append_job_due(const struct append_job *job, int64_t now);

#endif
