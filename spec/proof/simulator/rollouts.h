/*
 * Rollouts -- an orchestrator that starts, reloads, stops, kills and freezes
 * hosts with different files, and runs `deploy` and `rollback`, in random
 * order. After a few steps, it lets the hosts settle. referee.h and
 * app/rollouts.sql have the rules.
 */
#ifndef SPEC_SIMULATOR_ROLLOUTS_H
#define SPEC_SIMULATOR_ROLLOUTS_H

#include "node.h"

/** Takes nodes that run the first release. It returns after plan->duration_us,
 * when all of them run again. */
void rollouts_run(const struct plan *plan, struct node *nodes);

#endif
