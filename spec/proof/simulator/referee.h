/*
 * Referee -- decides who may deploy and who must, as in the table "Who deploys"
 * of docs/internals/deployments.md. It watches the processes themselves, and
 * never reads the rows of the workers.
 */
#ifndef SPEC_SIMULATOR_REFEREE_H
#define SPEC_SIMULATOR_REFEREE_H

#include "node.h"

void referee_start(const struct plan *plan, const struct node *nodes);

/** Fails the run if the current process must not offer the release. */
void referee_judge_offer(int release, const char *origin, bool accepts);

/** Whether a running host has everything that the release needs. */
bool referee_any_can_run(int release);

/** Describes a switch or a deployment that a host still owes, or returns NULL.
 */
const char *referee_awaits(void);

#endif
