/*
 * Job lookup -- finds a job by either of its ids. A receiver knows only the
 * delivery id, which no column stores.
 */
#ifndef HOST_FEATURE_JOBS_JOB_LOOKUP_H
#define HOST_FEATURE_JOBS_JOB_LOOKUP_H

#include "model/typed/job_store.h"

/** If *id is a job's delivery id, replaces it with the id of the row, in
 * env->arena. REFUSED: several jobs have that delivery id. */
enum status job_lookup_row_id(const struct typed_env *env, const char **id,
                              struct diag *diag) MUST_CHECK;

#endif
