/*
 * Held return -- a returning listener, saga or route that is halted, because it
 * would repeat the work of a consumer that replaced it. It has a row of
 * MOONTIDE_STATE for each source in which an operator must still choose its
 * position.
 */
#ifndef HOST_ENGINE_ROWS_HELD_RETURN_H
#define HOST_ENGINE_ROWS_HELD_RETURN_H

#include "engine/rows/registry.h"
#include "store/schema/state_table.h"

/** A row's key is the source, and its value the other consumer's position. */
struct held_return {
    struct state_row *sources;
    size_t count; /* 0: the consumer is not held in this way */
};

/** Runs no statement unless the consumer is halted for its declaration. */
enum status held_return_read(const struct state_table *state,
                             const struct consumer_row *row,
                             struct arena *arena, struct held_return *hold,
                             struct diag *diag) MUST_CHECK;

/** Halts the consumer. */
enum status held_return_begin(const struct state_table *state,
                              const struct consumer_row *row,
                              const char *source, int64_t position, int64_t now,
                              struct diag *diag) MUST_CHECK;

/** Deletes the row of a source, or all rows if `source` is NULL. The caller
 * changes the consumer's state. */
enum status held_return_end(const struct state_table *state,
                            const struct consumer_row *row, const char *source,
                            struct diag *diag) MUST_CHECK;

#endif
