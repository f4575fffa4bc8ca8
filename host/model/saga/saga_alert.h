/*
 * Saga alert -- logs the alarms of the step state machine when the batch ends,
 * so that a unit that is undone logs nothing.
 */
#ifndef HOST_MODEL_SAGA_SAGA_ALERT_H
#define HOST_MODEL_SAGA_SAGA_ALERT_H

#include "model/saga/saga_batch.h"

/** Moves the turn's alerts to the slot, whose steps they refer to. */
void saga_alerts_keep(struct saga_batch *batch, struct saga_slot *slot,
                      struct saga_steps_turn *turn);
void saga_alerts_log(const struct saga_batch *batch,
                     const struct saga_slot *slot);

#endif
