/*
 * Upsert plan -- turns consecutive ctx:upsert calls into a few bulk statements.
 * A call is merged into an earlier row, or moved into an earlier statement,
 * only if the table's traits show that this is safe. The resulting rows and
 * errors must be the same as with one statement per call, in program order.
 */
#ifndef HOST_MODEL_SQL_UPSERT_PLAN_H
#define HOST_MODEL_SQL_UPSERT_PLAN_H

#include "driver/db/db.h"

struct upsert_plan;

/** `arena` holds the plan and must live until the queue has been sent. */
struct upsert_plan *upsert_plan_new(struct db *db, struct arena *arena);

/** Adds a call. Calls with the same columns and roles pass the same `shape`,
 * with keys first. The plan borrows and changes `values`. Statuses as
 * traits_of. */
enum status upsert_plan_add(struct upsert_plan *plan,
                            const struct db_table *shape,
                            struct db_value *values, int64_t tag,
                            struct diag *diag) MUST_CHECK;

/** Queues the statements, each with the tag of its first call. */
enum status upsert_plan_queue(struct upsert_plan *plan,
                              struct diag *diag) MUST_CHECK;
void upsert_plan_free(struct upsert_plan *plan);

#endif
