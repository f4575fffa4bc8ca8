/*
 * Dropped source -- records that `unsubscribe --source` has deleted checkpoints
 * of a projection. Its read models still hold those messages, so it needs a
 * rebuild before it reads that source again. A rebuild outdates the record.
 * All functions run in the caller's transaction.
 */
#ifndef HOST_ENGINE_ROWS_DROPPED_SOURCE_H
#define HOST_ENGINE_ROWS_DROPPED_SOURCE_H

#include "engine/rows/registry.h"
#include "store/schema/state_table.h"

enum status dropped_source_write(const struct state_table *state,
                                 const struct consumer_row *row,
                                 const char *source,
                                 struct diag *diag) MUST_CHECK;

/** Sets *dropped to one of `sources` (NULL-terminated), or to NULL. */
enum status dropped_source_find(const struct state_table *state,
                                const struct consumer_row *row,
                                const char *const *sources,
                                const char **dropped,
                                struct diag *diag) MUST_CHECK;

enum status dropped_source_clear(const struct state_table *state,
                                 const struct consumer_row *row,
                                 const char *source,
                                 struct diag *diag) MUST_CHECK;

#endif
