/*
 * Dev stranded -- deletes the sagas and jobs that the scripts cannot continue.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_STRANDED_H
#define HOST_FRONT_CLI_DEV_DEV_STRANDED_H

#include "front/cli/dev/dev_change.h"

/** Deletes all sagas of a type. */
enum status dev_stranded_all(struct dev_change *change, const char *type,
                             struct diag *diag) MUST_CHECK;

/** Deletes the sagas that a finding concerns. If they are unknown, it deletes
 * all of that type. */
enum status dev_stranded_sagas(struct dev_change *change,
                               const struct declaration *d,
                               const struct plan *plan, enum change found,
                               struct diag *diag) MUST_CHECK;

/** Deletes the unfinished jobs of a deferred listener. */
enum status dev_stranded_jobs(struct dev_change *change, const char *listener,
                              struct diag *diag) MUST_CHECK;

/** Migrates the tables of typed events, and deletes the unreadable jobs. */
enum status dev_stranded_typed(struct dev_change *change,
                               struct diag *diag) MUST_CHECK;

#endif
