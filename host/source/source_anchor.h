/*
 * Source anchor -- digests of the rows at a source's mark. Other rows at these
 * positions reveal a source that was restored and has grown again, or a
 * different table.
 */
#ifndef HOST_SOURCE_SOURCE_ANCHOR_H
#define HOST_SOURCE_SOURCE_ANCHOR_H

#include "source/source_table.h"

/** All zeros if no row is known. */
struct source_anchor {
    int64_t position;
    /* Four digests of 15 bits. The lowest is that of `position`, and the others
     * are those of the positions before it. 0: no row. */
    int64_t rows;
    int64_t columns; /* a digest of the columns that `rows` was computed from */
};

/** Clears *same if the anchor's rows were replaced. Otherwise moves the anchor
 * to `mark`. Deleted rows do not count as replaced. */
enum status source_anchor_move(struct source_anchor *anchor,
                               struct source_table *table, int64_t mark,
                               bool *same, struct diag *diag) MUST_CHECK;

#endif
