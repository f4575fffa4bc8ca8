/*
 * Step suspension -- suspends the steps that a rollback removes, and resumes
 * them when they return.
 */
#ifndef HOST_APP_DEPLOY_APPLY_STEP_SUSPENSION_H
#define HOST_APP_DEPLOY_APPLY_STEP_SUSPENSION_H

#include "app/deploy/apply/activation.h"

/** Whether the activation suspends the steps that it removes. */
bool step_suspension_is_due(const struct activations *all,
                            const struct activation *activation);

/** Call it in the activation's transaction, before the scripts' manifest is
 * written. */
enum status step_suspension_apply(struct activations *all,
                                  const struct activation *activation,
                                  struct diag *diag) MUST_CHECK;

#endif
