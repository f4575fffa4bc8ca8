/*
 * Old rows -- a new projection starts at the first event. Rows that a
 * projection has left in its tables would therefore count their events twice.
 */
#ifndef HOST_APP_OLD_ROWS_H
#define HOST_APP_OLD_ROWS_H

#include "app/application.h"

/**
 * CONFIG if the projection is new and another one has filled its tables. Its
 * own rows from before an `unsubscribe` make it start with a rebuild. *renamed
 * is set, and nothing is checked, if it awaits its renamed_from.
 */
enum status old_rows_check(struct application *app, const struct script *script,
                           const struct declaration *declaration, bool *renamed,
                           struct diag *diag) MUST_CHECK;

#endif
