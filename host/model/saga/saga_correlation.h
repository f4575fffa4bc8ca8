/*
 * Saga correlation -- gives a reply without a correlation id that of its
 * command. The id comes from a chain: the metadata of the command's timeout.
 */
#ifndef HOST_MODEL_SAGA_SAGA_CORRELATION_H
#define HOST_MODEL_SAGA_SAGA_CORRELATION_H

#include "model/saga/saga_batch.h"

/** Sets *id to the correlation id of the saga's first command that is still in
 * the outbox, in `arena`, or to TEXT_NONE. Statuses as db_query. */
enum status saga_correlation_stored(struct db *db, struct text saga_type,
                                    struct text saga_id, struct arena *arena,
                                    struct text *id,
                                    struct diag *diag) MUST_CHECK;

/** A late success finds no timeout, so this recovers the chain of its saga from
 * the outbox. Call it after the batch is loaded. */
enum status saga_correlation_load(struct saga_batch *batch, struct db *db,
                                  const struct unit *units, size_t count,
                                  struct diag *diag) MUST_CHECK;

/** Returns `reply`, or a copy in `arena` with the chain's correlation id. */
const struct message *saga_correlation_inherit(const struct message *reply,
                                               struct text chain,
                                               struct arena *arena);

/** Like saga_correlation_inherit, but also replaces the event's own id. */
const struct message *saga_correlation_impose(const struct message *event,
                                              struct text chain,
                                              struct arena *arena);

#endif
