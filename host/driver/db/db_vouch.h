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
bool db_vouch_holds(const struct db *db);

#endif
