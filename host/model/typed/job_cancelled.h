/*
 * Job cancelled -- remembers the jobs that were cancelled, replaced or dropped
 * for their unique text, so that a replay can leave them out.
 *
 * Each such job of a recorded type has a row of MOONTIDE_STATE. Its name
 * derives from the event's id and type, and its key is the listener.
 */
#ifndef HOST_MODEL_TYPED_JOB_CANCELLED_H
#define HOST_MODEL_TYPED_JOB_CANCELLED_H

#include "model/typed/job_store.h"

struct job_cancelled {
    size_t event; /* its index in the page */
    struct text name;
    const char *listener;
};

/** Queues the rows of these jobs. */
enum status job_cancelled_record(const struct typed_env *env,
                                 const struct jobs *jobs,
                                 struct diag *diag) MUST_CHECK;

/** Lists the cancelled jobs of the events in page->ids, in env->arena. */
enum status job_cancelled_list(const struct typed_env *env,
                               const struct event_type *type,
                               const struct typed_page *page,
                               struct job_cancelled **list, size_t *count,
                               struct diag *diag) MUST_CHECK;

/** Queues the deletion of a row. */
enum status job_cancelled_forget(const struct typed_env *env,
                                 const struct job_cancelled *cancelled,
                                 struct diag *diag) MUST_CHECK;

#endif
