/*
 * Saga stray -- replies whose command_id is unknown to their saga. Sagas of
 * several types may await the same type of reply, so such a reply is noted only
 * if no saga of another type has sent that message.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STRAY_H
#define HOST_MODEL_SAGA_SAGA_STRAY_H

#include "model/saga/saga_batch.h"

/** Keeps the running unit's note for the end of the batch. The texts must live
 * until then. */
void saga_stray_add(struct saga_batch *batch, struct text saga_id,
                    const struct uuid *command_id, struct text type,
                    struct text sentence);

/** Queues the search for the senders of those commands. */
enum status saga_stray_queue(struct saga_batch *batch, struct db *db,
                             struct diag *diag) MUST_CHECK;

/** After the queue was sent: notes the replies for which it found no sender. */
void saga_stray_note(struct saga_batch *batch);

#endif
