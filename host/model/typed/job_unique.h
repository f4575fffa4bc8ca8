/*
 * Job unique -- finds, keeps, replaces and cancels waiting jobs by their unique
 * text. Each text has a row that lists its latest jobs. A transaction locks
 * that row and the waiting jobs, so concurrent emits take turns, and a kept job
 * cannot start before the emitter commits.
 *
 * A caller opens the texts, changes their jobs in memory, and closes them.
 */
#ifndef HOST_MODEL_TYPED_JOB_UNIQUE_H
#define HOST_MODEL_TYPED_JOB_UNIQUE_H

#include "model/typed/job_store.h"

/** The opened unique texts and their jobs. Zero-initialize. Memory comes from
 * env->arena. */
struct job_uniques {
    struct text *texts;
    struct unique_list *lists; /* one per text */
    size_t count;
    struct jobs dropped; /* the stored jobs to delete */
    struct jobs omitted; /* the new jobs that are not inserted */
};

/** Adds a text to those that job_unique_open will open. An absent text is
 * ignored. */
void job_unique_want(const struct typed_env *env, struct job_uniques *uniques,
                     struct text text);
enum status job_unique_open(const struct typed_env *env,
                            struct job_uniques *uniques,
                            struct diag *diag) MUST_CHECK;

/** Adds a new job, unless its listener has a waiting job with the same text.
 * With `replace`, the waiting job is dropped instead. */
void job_unique_add(const struct typed_env *env, struct job_uniques *uniques,
                    const struct declaration *listener, const struct job *job,
                    bool replace);
/** Drops the waiting jobs with this unique text, for all listeners. */
void job_unique_cancel(const struct typed_env *env, struct job_uniques *uniques,
                       struct text text);

/** Queues the changes, and appends the jobs to insert to `added`. */
enum status job_unique_close(const struct typed_env *env,
                             struct job_uniques *uniques, int64_t now,
                             struct jobs *added, struct diag *diag) MUST_CHECK;

/** Deletes jobs with their details, and the unique texts that no other job
 * uses. */
enum status job_unique_delete(const struct typed_env *env, struct jobs *jobs,
                              struct diag *diag) MUST_CHECK;

/** Appends the latest jobs of a text, without locking them. */
enum status job_unique_find(const struct typed_env *env, struct text text,
                            struct jobs *jobs, struct diag *diag) MUST_CHECK;

#endif
