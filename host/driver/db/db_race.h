/*
 * Race -- queued writes that another writer may make first. Any later call may
 * send them, so their caller cannot interpret their failure.
 */
#ifndef HOST_DRIVER_DB_DB_RACE_H
#define HOST_DRIVER_DB_DB_RACE_H

#include "driver/db/db.h"

/** For the statements that are queued until db_race_end, UNIQUE becomes
 * CONFLICT, the tag is -1, and bulk rows are copied. A conflict other than a
 * lock timeout sets *lost, which must outlive the transaction. */
void db_race_begin(struct db *db, bool *lost);
void db_race_end(struct db *db);

/** The number of such conflicts on this connection. */
int64_t db_race_losses(const struct db *db);

/** Whether such a statement has failed the transaction, for any reason. */
bool db_race_has_failed(const struct db *db);

/** Sends the queue if it holds such a statement. */
enum status db_race_flush(struct db *db, struct diag *diag) MUST_CHECK;

#endif
