/*
 * Row pairs -- matches stored and computed rows by key in a temporary file, so
 * that neither memory nor the databases' sort orders matter.
 */
#ifndef HOST_APP_OPS_REPLAY_ROW_PAIRS_H
#define HOST_APP_OPS_REPLAY_ROW_PAIRS_H

#include "driver/db/db.h"

enum row_side { ROW_STORED, ROW_COMPUTED };

struct row_pair {
    struct text key;
    struct text json[2]; /* by side; TEXT_NONE if that side lacks the row */
    int64_t count[2];    /* above 1 only in a table without a key */
};

typedef enum status (*row_pair_fn)(void *arg, const struct row_pair *pair,
                                   struct diag *diag);

/** Call db_close even after a failure. */
enum status row_pairs_open(struct db **pairs, struct diag *diag) MUST_CHECK;

enum status row_pairs_add(struct db *pairs, size_t table, enum row_side side,
                          struct text key, struct text json,
                          struct diag *diag) MUST_CHECK;

/** Passes the pairs of a table in key order. */
enum status row_pairs_each(struct db *pairs, size_t table, row_pair_fn fn,
                           void *arg, struct diag *diag) MUST_CHECK;

#endif
