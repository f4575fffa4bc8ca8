/*
 * Applied types -- the event types that the aggregates of the last deployment
 * apply, so that a plan finds a lost `apply` function.
 */
#ifndef HOST_MODEL_AGGREGATE_APPLIED_TYPES_H
#define HOST_MODEL_AGGREGATE_APPLIED_TYPES_H

#include "model/declaration.h"
#include "store/schema/state_table.h"

/** The rows live in `arena`. Each has an aggregate as its name, and a type as
 * its key. */
enum status applied_types_read(const struct state_table *state,
                               struct arena *arena, struct state_row **rows,
                               size_t *count, struct diag *diag) MUST_CHECK;

/** Replaces the types of these aggregates, in the caller's transaction. */
enum status applied_types_write(const struct state_table *state,
                                const struct declaration *aggregates,
                                size_t count, struct diag *diag) MUST_CHECK;

#endif
