/*
 * Saga history -- loads and saves the steps and rounds of a batch's sagas. Part
 * of model/saga/saga_batch.h.
 */
#ifndef HOST_MODEL_SAGA_SAGA_HISTORY_H
#define HOST_MODEL_SAGA_SAGA_HISTORY_H

#include "model/saga/saga_batch.h"

/** Reads the steps of the batch's instances, which must be loaded. */
enum status saga_history_load(struct saga_batch *batch, struct db *db,
                              struct diag *diag) MUST_CHECK;

/** A copy of the slot's steps, so that a failed unit leaves them unchanged. */
struct saga_steps *saga_history_copy(struct saga_batch *batch,
                                     const struct saga_slot *slot);

/** Queues the changed steps and rounds, and logs their warnings. */
enum status saga_history_save(struct saga_batch *batch, struct db *db,
                              int64_t tag, struct diag *diag) MUST_CHECK;

#endif
