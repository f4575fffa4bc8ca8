/*
 * Shadow tables -- the second set of a SQL projection's tables in a
 * side-by-side rebuild. A set is named by a pattern; see
 * store/schema/table_swap.h. Call these functions inside db_begin_schema.
 */
#ifndef HOST_APP_REBUILD_SHADOW_TABLES_H
#define HOST_APP_REBUILD_SHADOW_TABLES_H

#include "app/application.h"

/** Runs the `tables` file and `reset` for the set. REFUSED if either could
 * reach other data. Without `force`, also REFUSED if `reset` does not empty a
 * table, because the switch would lose the rows that a replay does not write.
 */
enum status shadow_tables_create(struct application *app,
                                 const struct script *script,
                                 const struct declaration *declaration,
                                 const char *set, bool force,
                                 struct diag *diag) MUST_CHECK;

/** Counts the tables of the `tables` file, and those that the set lacks. */
enum status shadow_tables_count(struct application *app,
                                const struct declaration *declaration,
                                const char *set, size_t *count, size_t *missing,
                                struct diag *diag) MUST_CHECK;

#endif
