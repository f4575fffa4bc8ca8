/*
 * Schema guard -- stops a running program after a migration that it cannot work
 * with. MOONTIDE_SCHEMA.oldest_program is the lowest SCHEMA_VERSION whose
 * programs may continue.
 */
#ifndef HOST_STORE_SCHEMA_SCHEMA_GUARD_H
#define HOST_STORE_SCHEMA_SCHEMA_GUARD_H

#include "driver/db/db.h"

/** Compares the versions before the next commit (driver/db/db_guard.h). */
void schema_guard(struct db *db);

/** REFUSED if this program is too old. */
enum status schema_guard_check(int64_t oldest_program,
                               struct diag *diag) MUST_CHECK;

/** Whether an error is that refusal, whatever its status has become. */
bool schema_guard_refused(const struct diag *diag);

#endif
