/*
 * Release guard -- keeps a process without leases from writing with a former
 * release. It includes the check of store/schema/schema_guard.h.
 */
#ifndef HOST_ENGINE_ROWS_RELEASE_GUARD_H
#define HOST_ENGINE_ROWS_RELEASE_GUARD_H

#include "engine/rows/release_row.h"

struct release_guard {
    const char *digest; /* of the scripts that write */
    /* The answer sets it while other scripts are offered. */
    char offered[DIGEST_LEN + 1];
};

/** Compares the releases before the next commit (driver/db/db_guard.h). `guard`
 * is borrowed until db_guard_end. */
void release_guard(const struct releases *all, struct release_guard *guard);

#endif
