/*
 * Diff table -- compares one live table of a projection with its scratch copy.
 */
#ifndef HOST_APP_OPS_REPLAY_DIFF_TABLE_H
#define HOST_APP_OPS_REPLAY_DIFF_TABLE_H

#include "app/ops/ops.h"
#include "app/ops/replay/row_pairs.h"
#include "driver/db/shape.h"

/** The number of fields, and of failure causes, that are counted separately. */
#define DIFF_GROUPS_MAX 100

struct diff_field {
    struct text path;
    int64_t count;
};

/** One field of a changed row, or a whole added or removed row. */
struct diff_line {
    const char *change;
    struct text key, path, stored, computed;
};

/** The comparison of one table. Its memory belongs to `call`, whose arguments
 * `ignore`, `key` and `limit` apply. */
struct diff_table {
    /* set by the caller */
    struct op_call *call;
    struct db *pairs;
    size_t number;
    struct db_shape shape;           /* of the scratch table */
    const struct declaration *keyed; /* NULL for a SQL projection */
    bool keeps_rows;                 /* a rebuild would not remove any rows */
    /* results */
    bool missing;
    int64_t unchanged, changed, added, removed, listed;
    struct diff_field fields[DIFF_GROUPS_MAX];
    size_t nfields;
    bool more_fields;
    struct diff_line *lines;
    size_t nlines;
    struct text *keys; /* with the argument `keys`: all keys that differ */
    size_t nkeys;
};

enum status diff_table_read(struct diff_table *table, struct db *db,
                            enum row_side side, struct diag *diag) MUST_CHECK;
/** Compares the stored and computed rows. Call diff_table_read for both
 * first. */
enum status diff_table_compare(struct diff_table *table,
                               struct diag *diag) MUST_CHECK;

#endif
