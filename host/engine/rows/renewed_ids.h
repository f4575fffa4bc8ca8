/*
 * Renewed ids -- new message ids for the rows that replace the lost rows of a
 * restored source. A derived id depends on the position and the key, so such a
 * row could look like a duplicate to the receiver of a listener or route.
 *
 * Each renewal covers the positions after its own, and raises the consumer's
 * epoch. MOONTIDE_STATE keeps the renewals of each consumer.
 */
#ifndef HOST_ENGINE_ROWS_RENEWED_IDS_H
#define HOST_ENGINE_ROWS_RENEWED_IDS_H

#include "engine/rows/registry.h"
#include "store/schema/state_table.h"

/** Starts as all zeros. */
struct renewed_ids {
    int64_t epoch;  /* of the consumer when the renewals were read */
    int64_t *after; /* the position of each renewal, oldest first */
    size_t count;
    struct arena arena;
};

/** Replaces the content of `ids`. */
enum status renewed_ids_read(struct renewed_ids *ids,
                             const struct state_table *state,
                             const struct consumer_row *row, const char *source,
                             struct diag *diag) MUST_CHECK;

/** Stores a further renewal. The caller raises the epoch. */
enum status renewed_ids_add(const struct state_table *state,
                            const struct consumer_row *row, const char *source,
                            int64_t after, struct diag *diag) MUST_CHECK;

enum status renewed_ids_clear(const struct state_table *state,
                              const struct consumer_row *row,
                              struct diag *diag) MUST_CHECK;

/** The id of the message at `position`. An id that is not derived is kept. */
struct uuid renewed_ids_map(const struct renewed_ids *ids, int64_t position,
                            struct uuid id);

#endif
