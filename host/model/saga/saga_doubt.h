/*
 * Saga doubt -- the commands that a saga has left behind although they may have
 * run. A failed saga compensates them. If it cannot, a person must ask the
 * receiver.
 */
#ifndef HOST_MODEL_SAGA_SAGA_DOUBT_H
#define HOST_MODEL_SAGA_SAGA_DOUBT_H

#include "model/saga/saga_steps.h"

/** Whether the row's command was replaced or rejected, may have run, and has no
 * later round that accounts for it. */
bool saga_doubt_has(const struct saga_steps *steps,
                    const struct saga_step_row *row);

/** Raises or ends the row's problem. Returns true if it has raised one. */
bool saga_doubt_review(struct saga_steps *steps,
                       const struct saga_step_row *row, bool ended);

#endif
