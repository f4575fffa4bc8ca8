/*
 * Statistics -- refreshes the planner's statistics for the host's tables.
 * PostgreSQL may take a minute to analyze a new table. Until then it estimates
 * a few dozen rows for 20,000 events, and reads and sorts them all for each
 * page.
 *
 * At startup, the host analyzes the tables that have grown a lot since their
 * last analysis. Other databases do not need this.
 */
#ifndef HOST_STORE_SCHEMA_STATISTICS_H
#define HOST_STORE_SCHEMA_STATISTICS_H

#include "driver/db/db.h"
#include "store/schema/names.h"

/** Skips tables that another session has locked or another user owns. No
 * transaction may be open. */
enum status statistics_refresh(struct db *db, const struct names *names,
                               struct diag *diag) MUST_CHECK;

#endif
