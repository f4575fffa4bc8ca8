/*
 * Moved -- the mark that `moontide copy --mark-source` leaves in its source.
 * Hosts and other writers refuse a marked database, because a warning would
 * come too late to prevent repeated messages and calls.
 *
 * The mark is a row of MOONTIDE_STATE. Its key
 * is the time, and its value is the target's URL without the password.
 */
#ifndef HOST_APP_MOVED_H
#define HOST_APP_MOVED_H

#include "app/application.h"

/** REFUSED if the database has the mark. */
enum status moved_check(struct application *app, struct diag *diag) MUST_CHECK;

/** Writes the mark, or removes it if `to` is NULL. It opens its own connection,
 * so `app` may be read-only. A trial fails as the write would, and changes
 * nothing. */
enum status moved_set(struct application *app, const char *to, bool trial,
                      struct diag *diag) MUST_CHECK;

#endif
