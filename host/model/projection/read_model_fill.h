/*
 * Read-model fill -- copies existing read models into a topic that was switched
 * on later, in batches. Each read model that has no message in the topic yet is
 * appended under its own message_id. Progress is stored in the database, so any
 * host can continue.
 */
#ifndef HOST_MODEL_PROJECTION_READ_MODEL_FILL_H
#define HOST_MODEL_PROJECTION_READ_MODEL_FILL_H

#include "base/clock.h"
#include "driver/db/db.h"
#include "model/declaration.h"
#include "store/schema/names.h"

struct read_model_fill {
    const struct declaration *declaration; /* the keyed projection */
    const struct names *names;
    const struct clock *clock;
    int partitions;
    bool notify;
};

/**
 * Fills one batch, in a transaction that blocks the projection's own batches.
 * *more is false if the topic is complete or off. CONFLICT if another host was
 * filling it too.
 */
enum status read_model_fill_batch(const struct read_model_fill *fill,
                                  struct db *db, bool *more,
                                  struct diag *diag) MUST_CHECK;

#endif
