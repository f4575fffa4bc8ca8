/*
 * Denial -- remembers that a statement lacked a privilege. Such an error is
 * PERMANENT, but no message has caused it.
 */
#ifndef HOST_DB_DB_DENIAL_H
#define HOST_DB_DB_DENIAL_H

#include "db/db.h"

/** A driver puts this into diag.constraint if a privilege is missing. The core
 * removes it again. */
#define DB_DENIED "missing privilege"

/** Whether any statement was denied since db_begin or db_denial_forget. */
bool db_was_denied(const struct db *db);
/** Returns CONFIG if one of the denied statements was the host's own. */
enum status db_denial_check(const struct db *db, struct diag *diag) MUST_CHECK;
void db_denial_forget(struct db *db);

#endif
