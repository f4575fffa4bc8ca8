/*
 * Old rows -- detects rows that an earlier projection left in a new
 * projection's tables. A new projection starts at the first event, so the
 * events behind those rows would be applied twice.
 */
#ifndef HOST_APP_OLD_ROWS_H
#define HOST_APP_OLD_ROWS_H

#include "app/application.h"

/** CONFIG if the projection is new and another projection has filled its
 * tables, or if it has a former name. If the rows are its own, from before an
 * `unsubscribe`, it starts with a rebuild, or is CONFIG without `reset`. If its
 * renamed_from is still pending, sets *renamed and checks nothing. */
enum status old_rows_check(struct application *app, const struct script *script,
                           const struct declaration *declaration, bool *renamed,
                           struct diag *diag) MUST_CHECK;

/** Finds a table with rows that only this SQL projection's tables file names.
 * *table is in `arena`, or NULL. Needs a transaction. */
enum status old_rows_table(struct application *app, const struct script *script,
                           const struct declaration *declaration,
                           struct arena *arena, const char **table,
                           struct diag *diag) MUST_CHECK;

#endif
