/*
 * Operate steps -- the steps that pause, resume and unsubscribe share. They are
 * private to those actions, and operate.c implements them.
 */
#ifndef HOST_ENGINE_OPERATE_OPERATE_STEPS_H
#define HOST_ENGINE_OPERATE_OPERATE_STEPS_H

#include "engine/operate/operation.h"

/** Resets the result and looks up the transition for the current state. *go is
 * true if there is anything to do. REFUSED if the table forbids the action. */
enum status operate_decide(struct operation *op, enum operator_action action,
                           struct operate_result *result, bool *go,
                           struct diag *diag) MUST_CHECK;

/** Stores the state that the result names. */
enum status operate_set_state(struct operation *op,
                              const struct operate_result *result,
                              struct diag *diag) MUST_CHECK;

/** Frees the result on failure, so callers free it only on success. */
enum status operate_finish(enum status status, struct operate_result *result);

#endif
