/*
 * Align -- advances the lagging checkpoints of a consumer before it gets other
 * event types or keys. Every function runs in the caller's transaction.
 */
#ifndef HOST_APP_DEPLOY_APPLY_ALIGN_H
#define HOST_APP_DEPLOY_APPLY_ALIGN_H

#include "app/deploy/facts/key_change.h"
#include "app/deploy/facts/type_change.h"
#include "engine/rows/registry.h"

/** If types were added, advances each locked checkpoint over the positions
 * that hold nothing for the predecessor. */
enum status align_for_types(const struct type_change *change,
                            struct diag *diag) MUST_CHECK;

/** Like key_change_check, but locks the checkpoints. It also advances lagging
 * partitions that have no message to apply, where the change needs that. */
enum status align_for_key(const struct key_change *change,
                          struct diag *diag) MUST_CHECK;

/** For `resume --accept`, in its transaction: REFUSED unless the projection of
 * the loaded scripts can keep its read models. It aligns the partitions where a
 * new key needs that. */
enum status align_for_accept(struct application *app,
                             const struct consumer_row *row, const char *name,
                             struct diag *diag) MUST_CHECK;

/** Whether the consumer reads further aggregates, which count as new types. */
bool align_gains_aggregates(const struct type_change *change);

#endif
