/*
 * Query table change -- makes a query table fit its declaration for a rebuild.
 * The table is altered if possible, so it keeps its rows, policies, grants,
 * triggers and extra columns. Call everything inside db_begin_schema.
 */
#ifndef HOST_STORE_SCHEMA_QUERY_TABLE_CHANGE_H
#define HOST_STORE_SCHEMA_QUERY_TABLE_CHANGE_H

#include "store/schema/query_table.h"

struct query_table_change {
    struct db *db;
    const struct query_table *table;
    bool force; /* allow losing user-created objects and values */
    bool trial; /* only checks; the caller rolls back */
    /* The result: "created", "altered" or "recreated". It is NULL while the
     * table is unchanged, also after a failure. */
    const char *done;
};

/** Changes the table to fit the declaration. REFUSED names what would be lost,
 * or why the database rejects the change. */
enum status query_table_change(struct query_table_change *change,
                               struct diag *diag) MUST_CHECK;

/** REFUSED if the table has an undeclared column that a user has filled. */
enum status
query_table_change_check_columns(const struct query_table_change *change,
                                 struct diag *diag) MUST_CHECK;

#endif
