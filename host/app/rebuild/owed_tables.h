/*
 * Owed tables -- query tables that get their field indexes after a backlog,
 * because one pass over the rows is much cheaper than an entry per update.
 * run/host/host_indexes.h decides when the indexes are due.
 */
#ifndef HOST_APP_REBUILD_OWED_TABLES_H
#define HOST_APP_REBUILD_OWED_TABLES_H

#include "app/application.h"
#include "store/schema/owed_indexes.h"

/** Whether handlers run where no worker sees their statements. */
bool owed_tables_may_be_queried(const struct script *script);

/** Creates a new projection's query table, inside db_begin_schema. With a large
 * backlog, it records the field indexes instead of creating them. */
enum status owed_tables_create(struct db *db, const struct script *script,
                               const struct declaration *declaration,
                               struct diag *diag) MUST_CHECK;

/** The table's fields that now have `index = false`, for owed_indexes_create.
 * `script` may be NULL. */
const char *owed_tables_unwanted(const struct script *script, const char *table,
                                 struct arena *arena);

/** Creates the owed indexes of the user's tables, or waits for the session that
 * does. It calls `begins` before each table, and then appends a line to
 * `report`. `script` and `begins` may be NULL. */
enum status owed_tables_finish(struct db *db, const struct script *script,
                               void (*begins)(const char *table),
                               struct buffer *report,
                               struct diag *diag) MUST_CHECK;

#endif
