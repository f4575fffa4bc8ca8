/*
 * Vouching -- lets a caller skip the checks of the host's tables, when it has
 * just verified all of them at once. The testing kit starts many hosts on the
 * same tables, and each check is a slow query of the server's catalog.
 */
#ifndef HOST_DRIVER_DB_DB_VOUCH_H
#define HOST_DRIVER_DB_DB_VOUCH_H

#include "driver/db/db.h"

/** While `vouched` is set, all of the host's tables, seed rows and routines
 * count as complete, and the user as having every privilege. */
void db_vouch(struct db *db, bool vouched);
/** Withdraws what a person's statement may change. DML changes only rows. */
void db_vouch_despite(struct db *db, struct text sql);

/** These tell whether the objects and privileges, or also the seed rows and
 * counters, need no check. */
bool db_vouch_holds(const struct db *db);
bool db_vouch_holds_rows(const struct db *db);

#endif
