/*
 * Job poll -- the heads of all listeners, read at the end of a step's last
 * transaction. A busy worker then needs no round trip for its next poll.
 */
#ifndef HOST_FEATURE_JOBS_JOB_POLL_H
#define HOST_FEATURE_JOBS_JOB_POLL_H

#include "model/typed/job_store.h"

/** Set `env`, and free `arena` at the end. */
struct job_poll {
    struct typed_env env;
    struct arena arena;
    struct job_heads heads;
    int64_t until; /* monotonic; `heads` is outdated from this time on */
    int64_t trips; /* db_round_trips after the commit */
};

/** Queues the query in the open transaction. */
enum status job_poll_queue(struct job_poll *poll, int64_t tag,
                           struct diag *diag) MUST_CHECK;
/** That transaction has committed. */
void job_poll_confirm(struct job_poll *poll);
/** Forgets the result if the step has run further statements. */
void job_poll_end_step(struct job_poll *poll);
void job_poll_forget(struct job_poll *poll);

/** Moves a recent result to *heads, and replaces `arena` with its memory.
 * Returns false if there is none. */
bool job_poll_take(struct job_poll *poll, struct job_heads *heads,
                   struct arena *arena);

#endif
