/*
 * Saga declared -- checks that a declaration still has the steps that its
 * stored sagas need. The reply to an undeclared step would match no wanted type
 * and be skipped silently, so such a consumer must not run.
 */
#ifndef HOST_MODEL_SAGA_SAGA_DECLARED_H
#define HOST_MODEL_SAGA_SAGA_DECLARED_H

#include "driver/db/catalog.h"
#include "driver/db/db.h"
#include "model/declaration.h"
#include "model/saga/saga_steps.h"

/** Looks for an undeclared step that awaits a reply or may need compensation,
 * in one round trip. `missing` receives a sentence about the first such step.
 * `missing` is unchanged if there is none, or if the declaration is not a
 * saga. */
enum status saga_declared_inspect(struct db *db, const struct catalog *catalog,
                                  const struct declaration *declaration,
                                  struct buffer *missing,
                                  struct diag *diag) MUST_CHECK;

/** Runs saga_declared_inspect for a declaration that is about to run. REFUSED,
 * with the declaration's location, if a step is missing. */
enum status saga_declared_check(struct db *db, const struct catalog *catalog,
                                const struct declaration *declaration,
                                struct diag *diag) MUST_CHECK;

/** Whether a row awaits a reply to a step or compensation that is no longer
 * declared. */
bool saga_declared_lacks(const struct saga_steps *steps,
                         const struct saga_step_row *row);

/** Appends the sentence that describes a missing step. */
void saga_declared_describe(struct text saga_id, struct text step,
                            struct text state, struct buffer *out);

/** REFUSED if deadlines with this name are waiting, and the declaration has no
 * handler for them. Runs in the caller's transaction. */
enum status saga_declared_deadline(struct db *db, const struct catalog *catalog,
                                   const struct declaration *declaration,
                                   struct text name,
                                   struct diag *diag) MUST_CHECK;

#endif
