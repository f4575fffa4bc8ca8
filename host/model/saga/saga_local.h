/*
 * Saga local -- runs a step's command on an aggregate, in the saga's
 * transaction.
 */
#ifndef HOST_MODEL_SAGA_SAGA_LOCAL_H
#define HOST_MODEL_SAGA_SAGA_LOCAL_H

#include "model/saga/saga_batch.h"
#include "model/saga/saga_steps.h"

/** Runs the command. `request` is {"id": ..., "args": ...}, as
 * declare_steps.lua builds it. *rejection is TEXT_NONE if the command was
 * accepted, and lives until the next command. On FAILED, *failure is set. */
enum status saga_local_run(struct saga_batch *batch,
                           const struct saga_step_message *message,
                           struct text request, const struct message *cause,
                           struct text metadata, struct text *rejection,
                           struct failure *failure,
                           struct diag *diag) MUST_CHECK;

#endif
