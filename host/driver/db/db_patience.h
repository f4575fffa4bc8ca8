/*
 * Patience -- limits the lock waits of a series of reads that continues after a
 * lock timeout. The first wait is the usual one. After a timeout, the
 * connection waits as briefly as the server allows.
 */
#ifndef HOST_DRIVER_DB_DB_PATIENCE_H
#define HOST_DRIVER_DB_DB_PATIENCE_H

#include "driver/db/db.h"

/** Part of struct db. Starts as all zero. */
struct db_patience {
    bool active;
    bool ended;       /* waits must be brief */
    bool applied;     /* the session has the brief wait */
    int timeouts;     /* since db_patience_begin */
    int64_t ended_at; /* monotonic time of the latest known lock; 0: none */
    const char *const *avoided;
    size_t navoided;
};

/** Call both outside a transaction. A series that begins soon after a known
 * lock waits briefly from its start, and the first function then returns true.
 */
bool db_patience_begin(struct db *db);
void db_patience_end(struct db *db);

/** The number of lock timeouts in this series, including ignored ones. */
int db_patience_timeouts(const struct db *db);
/** Makes the remaining waits of this series brief. */
void db_patience_hurry(struct db *db);
/** Records a lock that the caller has found in another way. */
void db_patience_lose(struct db *db);
/** Where even the briefest wait takes a second, statements that name one of
 * these locked tables time out at once. The list is borrowed until the series
 * ends. */
void db_patience_avoid(struct db *db, const char *const *tables, size_t count);

/* Only the db core calls these. */
void db_patience_record(struct db *db, const struct diag *diag);
void db_patience_apply(struct db *db);
enum status db_patience_check(const struct db *db, const struct db_sql *sql,
                              struct diag *diag) MUST_CHECK;

#endif
