/*
 * Job roster -- the names under which each version of the scripts runs jobs, as
 * rows of MOONTIDE_STATE. SQL joins them with the versions of the running hosts
 * to find blocked jobs. The host never acts on them.
 */
#ifndef HOST_FEATURE_JOBS_JOB_ROSTER_H
#define HOST_FEATURE_JOBS_JOB_ROSTER_H

#include "model/typed/typed_store.h"
#include "store/schema/state_table.h"

/** Writes the differences, in the caller's transaction. */
enum status job_roster_write(const struct state_table *state,
                             const struct event_types *types,
                             const char *version, struct diag *diag) MUST_CHECK;

#endif
