/*
 * Job batch -- the processing transaction of claimed jobs.
 *
 * It starts with the acknowledgement, conditional on the tokens. That fences a
 * stale worker before any handler runs, and the row locks protect the jobs for
 * as long as the handlers take. A job that does not complete is set back to
 * running before the commit. A batch whose failure cannot be attributed is
 * halved.
 *
 * A batch holds the locks of many jobs in no particular order, so it must not
 * wait for another transaction. It is halved instead, and the job that needs
 * the lock is postponed (job_error.h).
 *
 * A job that has given up takes the same path, but runs on_failed and is
 * acknowledged as failed (job_failing.h).
 */
#ifndef HOST_FEATURE_JOBS_JOB_BATCH_H
#define HOST_FEATURE_JOBS_JOB_BATCH_H

#include "feature/jobs/job_calls.h"
#include "feature/jobs/job_poll.h"
#include "model/effect/listener.h"
#include "model/http/journal.h"
#include "model/typed/job_store.h"

enum task_state {
    TASK_OPEN,   /* not run yet, or suspended */
    TASK_FAILED, /* job.error has yet to be recorded */
    TASK_LOCKED, /* postponed until `resume_at` */
    TASK_GONE,   /* completed, recorded or lost */
};

/** A job that this worker has claimed. */
struct task {
    struct job job;
    enum task_state state;
    bool permanent;
    bool started;
    bool done; /* its handler has succeeded in the open transaction */
    int64_t
        snooze_us; /* for TASK_FAILED: delay of a retry that uses no attempt */
    int losses;    /* how often the connection was lost */
    int64_t resume_at; /* monotonic time at which a TASK_LOCKED task resumes */
    struct journal journal;
    struct uuid delivery_id;
    /* For a saga's call: the input of the current step, and otherwise NULL. */
    struct job_call *call;
};

struct job_batch {
    const struct typed_env *env;
    const struct declaration *declaration;
    struct listener *listener;
    struct call_store *calls;
    const struct log *log;
    struct tracer *tracer; /* may be NULL */
    struct job_poll *poll; /* may be NULL */
    int64_t time_limit;    /* time limit of queued statements */
    int64_t room;          /* how many more jobs may be suspended */
    bool isolates;         /* one transaction per job */
    bool expects_calls; /* the keys of calls are read before the handlers run */
    /* Monotonic time until which lock waits are kept short. */
    int64_t *short_waits_until;
    /* Results of job_batch_run. */
    size_t started, completed;
    bool called;  /* a handler has reached ctx:http */
    bool blocked; /* a handler has reached a blocking call */
};

/** Whether the task's handler can run now. */
bool job_batch_is_ready(const struct task *task);

/** Runs open tasks that are not waiting. CONFLICT may mean that a claim is
 * lost. It uses and ends a transaction that job_claim has left open. */
enum status job_batch_run(struct job_batch *batch, struct task *tasks,
                          size_t count, struct diag *diag) MUST_CHECK;

#endif
