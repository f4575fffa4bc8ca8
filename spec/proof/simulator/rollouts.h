/*
 * Rollouts -- an orchestrator that tries the second release as a canary, rolls
 * it out, back and out again. It only starts and stops hosts. With
 * deploy.abandon_after, it withdraws the canary and restarts no old host.
 */
#ifndef SPEC_SIMULATOR_ROLLOUTS_H
#define SPEC_SIMULATOR_ROLLOUTS_H

#include "node.h"

/** Takes two nodes that run the first release. */
void rollouts_run(struct node *nodes);

#endif
