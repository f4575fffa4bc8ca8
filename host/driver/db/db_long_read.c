#include "driver/db/db_long_read.h"

#include "driver/db/db_core.h"

void db_long_read_watch(struct db *db, const atomic_bool *abandoned)
{
    if (db->session != NULL && db->driver->watch != NULL)
        db->driver->watch(db->session, abandoned);
}

int64_t db_long_read_log(struct db *db, bool trim)
{
    return db->session != NULL && db->driver->wal_percent != NULL
               ? db->driver->wal_percent(db->session, trim)
               : 0;
}
