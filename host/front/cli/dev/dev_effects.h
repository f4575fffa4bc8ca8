/*
 * Dev effects -- keeps listeners, sagas and routes from acting on the past.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_EFFECTS_H
#define HOST_FRONT_CLI_DEV_DEV_EFFECTS_H

#include "front/cli/dev/dev_change.h"

/** Subscribes them to the end of each topic that is new to them. Pauses those
 * whose read model topic is about to be filled. */
enum status dev_effects_start(struct dev_change *change,
                              struct diag *diag) MUST_CHECK;

/** Call it when the projections have caught up. Moves the paused ones to the
 * end of those topics, and resumes them. */
enum status dev_effects_release(struct dev_change *change,
                                struct diag *diag) MUST_CHECK;

#endif
