/*
 * Job batch -- the processing transaction of claimed jobs.
 *
 * It starts with the acknowledgement, conditional on the tokens. That fences a
 * stale worker before any handler runs, and the row locks protect the jobs for
 * as long as the handlers take. A job that does not complete is set back to
 * running before the commit. A batch whose failure cannot be attributed is
 * halved.
 */
#ifndef HOST_JOB_JOB_BATCH_H
#define HOST_JOB_JOB_BATCH_H

#include "model/effect/listener.h"
#include "model/typed/job_store.h"
#include "outcall/journal.h"

enum task_state {
    TASK_OPEN,   /* not run yet, or suspended */
    TASK_FAILED, /* job.error has yet to be recorded */
    TASK_GONE,   /* completed, recorded or lost */
};

/** A job that this worker has claimed. */
struct task {
    struct job job;
    enum task_state state;
    bool permanent;
    int conflicts;
    struct journal journal;
};

struct job_batch {
    const struct typed_env *env;
    const struct declaration *declaration;
    struct listener *listener;
    struct tracer *tracer; /* may be NULL */
    int64_t time_limit;    /* of queued statements */
    int64_t room;          /* how many more jobs may be suspended */
    /* results */
    size_t started, completed;
};

/** Runs open tasks that are not waiting. CONFLICT may mean that a claim is
 * lost. */
enum status job_batch_run(struct job_batch *batch, struct task *tasks,
                          size_t count, struct diag *diag) MUST_CHECK;

#endif
