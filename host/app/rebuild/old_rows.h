/*
 * Old rows -- detects rows that an earlier projection left in a new
 * projection's tables. A new projection starts at the first event, so the
 * events that produced those rows would be applied twice.
 */
#ifndef HOST_APP_REBUILD_OLD_ROWS_H
#define HOST_APP_REBUILD_OLD_ROWS_H

#include "app/application.h"
#include "engine/rows/registry.h"

struct old_rows {
    bool renamed;  /* its renamed_from is pending, so nothing was checked */
    bool rebuilds; /* it was unsubscribed, and starts with a rebuild */
    bool returns; /* its name was used before, so it needs old_rows_subscribe */
    bool repeats; /* it has no reset, and rows may remain */
    struct consumer_row row;
};

/**
 * CONFIG if the projection is new and another projection has filled its tables,
 * or if it has a former name. If the rows are the projection's own, from before
 * an `unsubscribe`, the projection starts with a rebuild; without a `reset`,
 * the result is CONFIG. It only reads.
 */
enum status old_rows_check(struct application *app, const struct script *script,
                           const struct declaration *declaration,
                           struct old_rows *found,
                           struct diag *diag) MUST_CHECK;

/** Subscribes a projection that `returns`. Nothing else registers a former name
 * again. */
enum status old_rows_subscribe(struct application *app,
                               const struct declaration *declaration,
                               const struct old_rows *found,
                               struct diag *diag) MUST_CHECK;

/** Finds a non-empty table that is named in this SQL projection's tables file
 * and in no other. *table is in `arena`, or NULL. Needs a transaction. */
enum status old_rows_table(struct application *app, const struct script *script,
                           const struct declaration *declaration,
                           struct arena *arena, const char **table,
                           struct diag *diag) MUST_CHECK;

#endif
