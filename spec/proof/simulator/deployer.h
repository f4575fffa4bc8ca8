/*
 * Deployer -- a process of its own that runs `moontide deploy` or `moontide
 * rollback`. Faults may kill it.
 */
#ifndef SPEC_SIMULATOR_DEPLOYER_H
#define SPEC_SIMULATOR_DEPLOYER_H

#include "engine/rows/release_row.h"
#include "plan.h"
#include "task.h"

/** Starts it with --accept. A rollback needs a release that was deployed. */
const struct process *deployer_start(const struct plan *plan, int release,
                                     enum release_origin origin);

/** Repeats `deploy` until it has chosen the release. */
void deployer_insist(const struct plan *plan, int release);

#endif
