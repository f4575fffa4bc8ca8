/*
 * Job detail -- the facts that only some jobs have: a priority, a deduplication
 * text, past errors, and the state of on_failed. They have their own table,
 * which an older database may lack. Without the table, the functions that read
 * and write details do nothing.
 */
#ifndef HOST_MODEL_TYPED_JOB_DETAIL_H
#define HOST_MODEL_TYPED_JOB_DETAIL_H

#include "model/typed/job_store.h"

/** A job keeps this many of its latest errors. */
#define JOB_ERRORS_MAX 20

/** INVALID, naming `feature`, if the table of job details cannot be used. */
enum status job_detail_require(const struct typed_env *env, const char *feature,
                               struct diag *diag) MUST_CHECK;

/** Fills in the details of the jobs, except `errors`. */
enum status job_detail_load(const struct typed_env *env, struct jobs *jobs,
                            struct diag *diag) MUST_CHECK;
enum status job_detail_load_errors(const struct typed_env *env,
                                   struct jobs *jobs,
                                   struct diag *diag) MUST_CHECK;

/** Queues the priorities and unique texts of new jobs. */
enum status job_detail_insert(const struct typed_env *env,
                              const struct jobs *jobs,
                              struct diag *diag) MUST_CHECK;
/** Queues the new errors and the state of on_failed. The transaction must have
 * written or locked the jobs. */
enum status job_detail_update(const struct typed_env *env,
                              const struct jobs *jobs,
                              struct diag *diag) MUST_CHECK;
/** Loads the details of deleted jobs, and queues their deletion. */
enum status job_detail_delete(const struct typed_env *env, struct jobs *jobs,
                              struct diag *diag) MUST_CHECK;

#endif
