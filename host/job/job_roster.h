/*
 * Job roster -- the names under which the scripts that were deployed last run
 * jobs, as rows of MOONTIDE_STATE. SQL finds blocked jobs with them. The host
 * never acts on them: during a deployment, another host may have the listener.
 */
#ifndef HOST_JOB_JOB_ROSTER_H
#define HOST_JOB_JOB_ROSTER_H

#include "model/typed/typed_store.h"
#include "schema/state_table.h"

/** Writes the differences, in the caller's transaction. Does nothing unless the
 * table is writable. */
enum status job_roster_write(const struct state_table *state,
                             const struct event_types *types,
                             struct diag *diag) MUST_CHECK;

#endif
