/*
 * Upgrade -- the ordered steps from one schema version to the next.
 *
 * A step changes existing tables. New tables need only scripts in
 * sql/<dialect>/schema/, which schema.c applies after the steps. A new version
 * is therefore a row in upgrade.c, its statements in sql/<dialect>/statement/,
 * and new or changed scripts.
 */
#ifndef HOST_STORE_SCHEMA_UPGRADE_H
#define HOST_STORE_SCHEMA_UPGRADE_H

#include "base/buffer.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

/**
 * Upgrades the tables from version `from` to the newest, in the caller's
 * transaction. Appends a line per step to `report` (may be NULL).
 */
enum status upgrade_run(struct db *db, const struct names *names, int64_t from,
                        struct buffer *report, struct diag *diag) MUST_CHECK;

/** Writes the newest version into the version row. */
enum status upgrade_record(struct db *db, const struct names *names,
                           struct diag *diag) MUST_CHECK;

#endif
