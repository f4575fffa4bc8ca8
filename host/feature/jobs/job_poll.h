/*
 * Job poll -- the heads of all listeners, read at the end of a step's last
 * transaction, and the event store's mark. A busy worker then needs no round
 * trip for its next poll.
 */
#ifndef HOST_FEATURE_JOBS_JOB_POLL_H
#define HOST_FEATURE_JOBS_JOB_POLL_H

#include "feature/jobs/request_store.h"
#include "model/typed/job_store.h"
#include "store/topic/high_water_mark.h"

/** Set `env`, and free `arena` at the end. */
struct job_poll {
    struct typed_env env;
    struct arena arena;
    struct job_heads heads;
    const struct high_water_mark *mark; /* the known mark; NULL: not polled */
    bool mark_rests;        /* it is unchanged, and at the end of its topic */
    bool has_requests;      /* the host takes job requests */
    struct request request; /* the first one; `arrival` is -1 if not polled */
    int64_t until; /* monotonic; `heads` is outdated from this time on */
    int64_t trips; /* db_round_trips after the commit */
};

/** Queues the queries in the open transaction. If the worker `waits` for
 * responses next, they include that for job requests. */
enum status job_poll_queue(struct job_poll *poll, bool waits, int64_t tag,
                           struct diag *diag) MUST_CHECK;
/** That transaction has committed. */
void job_poll_confirm(struct job_poll *poll);
/** Forgets the result if the step has run further statements. Returns whether
 * a result remains. */
bool job_poll_end_step(struct job_poll *poll);
void job_poll_forget(struct job_poll *poll);

/** Moves a recent result to *heads, and replaces `arena` with its memory.
 * Returns false if there is none. */
bool job_poll_take(struct job_poll *poll, struct job_heads *heads,
                   struct arena *arena);

#endif
