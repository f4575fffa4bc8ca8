/*
 * Saga association -- the second ids of the sagas in one transaction, and their
 * rows in MOONTIDE_SAGA_ASSOCIATIONS. The engine knows an association as the
 * alias "association:NAME=VALUE" (engine/batch/alias.h).
 *
 * A value has at most one owner. A saga owns it until it dissociates the value
 * or completes. A saga with steps still handles replies after its end, so
 * completing does not end its ownership.
 */
#ifndef HOST_MODEL_SAGA_SAGA_ASSOCIATION_H
#define HOST_MODEL_SAGA_SAGA_ASSOCIATION_H

#include "base/map.h"
#include "driver/db/db.h"
#include "engine/core/applier.h"
#include "model/handler.h"
#include "store/schema/names.h"

struct saga_batch; /* model/saga/saga_batch.h */

/** The associations that a transaction has read. The fields are private. */
struct saga_associations {
    struct db_table table;
    struct map aliases; /* alias -> index in `items` */
    struct saga_association *items;
    size_t count;
    struct saga_association_change *changes; /* of the current unit */
    size_t nchanges;
    const struct unit *unit; /* NULL unless a consumer delivers it */
};

/** Forgets the previous transaction, loads the aliases of the units, and adds
 * their sagas to the batch. Call it before saga_batch_load. */
enum status saga_association_load(struct saga_batch *batch, struct db *db,
                                  const struct unit *units, size_t count,
                                  struct diag *diag) MUST_CHECK;
/** Implements applier_ops.resolve. */
enum alias_owner saga_association_resolve(struct saga_batch *batch,
                                          const struct unit *unit,
                                          struct text *saga_id);

/** Starts a unit, whose changes saga_association_undo can undo. */
void saga_association_unit_begin(struct saga_batch *batch);
void saga_association_undo(struct saga_batch *batch);
/** Applies a handler's requests for the saga of call->key. FAILED with *failure
 * if another saga owns a value. */
enum status saga_association_change(struct saga_batch *batch,
                                    const struct handler_call *call,
                                    const struct handler_saga *saga,
                                    struct failure *failure,
                                    struct diag *diag) MUST_CHECK;
/** Implements applier_ops.next_acquired. */
bool saga_association_next_acquired(const struct saga_batch *batch, size_t *at,
                                    struct text *alias, int64_t *since);

/** Queues the changed rows. */
enum status saga_association_save(struct saga_batch *batch, struct db *db,
                                  int64_t tag, struct diag *diag) MUST_CHECK;

#endif
