/*
 * Index build -- finds the session that builds an index on a table
 * concurrently, and the transaction that it waits for.
 */
#ifndef HOST_STORE_SCHEMA_INDEX_BUILD_H
#define HOST_STORE_SCHEMA_INDEX_BUILD_H

#include "driver/db/db.h"

struct index_build {
    int64_t session; /* 0: there is no build */
    /* such as "the transaction of session 7 (pg_dump)"; empty: none */
    char awaited[128];
};

/** Call it outside a transaction. A failure counts as no build, because a role
 * may be denied the sessions. */
struct index_build index_build_find(struct db *db, const char *table);

#endif
