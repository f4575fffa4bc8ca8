/*
 * Source anchor -- digests of the rows at a source's mark. Other rows at these
 * positions reveal a source that was restored and has grown again, or a
 * different table.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_ANCHOR_H
#define HOST_STORE_SOURCE_SOURCE_ANCHOR_H

#include "store/source/source_table.h"

#define SOURCE_ANCHOR_ROWS 32

/** Both digests are 0 if the position has no row. */
struct source_anchor_row {
    uint16_t identity; /* of the columns that users hardly ever update */
    uint16_t whole;    /* also of the payload, if the row has no id or time */
};

/** All zeros if no row is known. */
struct source_anchor {
    int64_t position;
    /* The row at `position`, and then the rows at the positions before it. */
    struct source_anchor_row rows[SOURCE_ANCHOR_ROWS];
    int64_t columns; /* a digest of the columns that `rows` was computed from */
    int64_t lineage; /* a digest of the server that had the rows; 0: unknown */
};

/** Clears *same if the anchor's rows were replaced. Otherwise moves the anchor
 * to `mark`. Missing rows count as replaced only if another server has taken
 * over, because a replica may never have received them. */
enum status source_anchor_move(struct source_anchor *anchor,
                               struct source_table *table, int64_t mark,
                               bool *same, struct diag *diag) MUST_CHECK;

#endif
