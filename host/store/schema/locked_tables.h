/*
 * Locked tables -- finds the tables that another session keeps from being read,
 * because a lock timeout names neither the table nor the session.
 */
#ifndef HOST_STORE_SCHEMA_LOCKED_TABLES_H
#define HOST_STORE_SCHEMA_LOCKED_TABLES_H

#include "driver/db/db.h"

struct locked_tables {
    const char **names;
    const char **holders; /* as in "session 7 (user app)"; NULL if hidden */
    size_t count;
};

/** Adds the locked ones of `tables` to `found`, whose memory comes from
 * `arena`. It may try to read each table, so call it outside a transaction and
 * with a brief lock wait. It adds nothing that the server refuses to show, and
 * stops at the monotonic time `until`. */
void locked_tables_find(struct db *db, const struct text *tables, size_t count,
                        int64_t until, struct arena *arena,
                        struct locked_tables *found);

#endif
