/*
 * Script limit -- a time limit for queued statements of scripts, which any
 * later statement of the host may carry to the server.
 */
#ifndef HOST_DRIVER_DB_DB_SCRIPT_LIMIT_H
#define HOST_DRIVER_DB_DB_SCRIPT_LIMIT_H

#include <stdbool.h>
#include <stdint.h>

struct db;

/** A call that sends such a statement without a db_deadline gets one after
 * `limit_us`. 0 removes the limit. */
void db_script_limit(struct db *db, int64_t limit_us);

/* For this folder. These two enclose a call of the driver that sends the queue.
 * The second takes the result of the first. */
bool db_script_limit_begin(struct db *db);
void db_script_limit_end(struct db *db, bool began);

#endif
