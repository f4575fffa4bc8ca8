/*
 * Saga retention -- deletes long-completed sagas with their deadlines and
 * steps, in small batches. The caller owns the schedule.
 */
#ifndef HOST_MODEL_SAGA_SAGA_RETENTION_H
#define HOST_MODEL_SAGA_SAGA_RETENTION_H

#include "driver/db/db.h"
#include "store/schema/names.h"

/** Deletes up to `limit` sagas of any type that completed before the time
 * `before_us`, oldest first, in the caller's transaction, and sets *count. A
 * saga with an open problem stays. CONFLICT if one of these sagas is written
 * concurrently. */
enum status saga_retention_delete(struct db *db, const struct names *names,
                                  int64_t before_us, size_t limit,
                                  size_t *count, struct diag *diag) MUST_CHECK;

#endif
