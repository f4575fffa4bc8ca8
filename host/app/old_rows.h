/*
 * Old rows -- detects rows that an earlier projection left in a new
 * projection's tables. A new projection starts at the first event, so the
 * events behind those rows would be applied twice.
 */
#ifndef HOST_APP_OLD_ROWS_H
#define HOST_APP_OLD_ROWS_H

#include "app/application.h"

/** CONFIG if the projection is new and another projection has filled its
 * tables. If the rows are its own, from before an `unsubscribe`, it starts with
 * a rebuild. If its renamed_from is still pending, sets *renamed and checks
 * nothing. */
enum status old_rows_check(struct application *app, const struct script *script,
                           const struct declaration *declaration, bool *renamed,
                           struct diag *diag) MUST_CHECK;

#endif
