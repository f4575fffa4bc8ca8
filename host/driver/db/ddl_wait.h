/*
 * DDL wait -- decides how long DDL waits for its lock. Readers queue behind it,
 * so the wait is brief. Overlapping readers would block every brief try, so DDL
 * waits up to the busy timeout once its earlier blockers have ended.
 * Only the db core calls these functions.
 */
#ifndef HOST_DRIVER_DB_DDL_WAIT_H
#define HOST_DRIVER_DB_DDL_WAIT_H

#include "driver/db/db.h"

/** Starts as all zero. */
struct ddl_wait {
    struct blocked_ddl *blocked; /* the DDL that has timed out recently */
    int64_t until; /* monotonic end of the latest period of long waits */
};

/** Sets the wait of `ddl`, which is a script or a table's name. After OK, run
 * the DDL and pass its result to ddl_wait_end. */
enum status ddl_wait_begin(struct db *db, struct text ddl,
                           struct diag *diag) MUST_CHECK;
void ddl_wait_end(struct db *db, struct text ddl, enum status status,
                  const struct diag *diag);
/** Forgets the DDL that has succeeded or is no longer tried. */
void ddl_wait_committed(struct ddl_wait *wait);
void ddl_wait_free(struct ddl_wait *wait);

#endif
