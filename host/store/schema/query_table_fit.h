/*
 * Query table fit -- checks that an existing table can hold every value of a
 * declaration, and advises on a mismatch. Only query_table.c uses it. It runs
 * no statements.
 */
#ifndef HOST_STORE_SCHEMA_QUERY_TABLE_FIT_H
#define HOST_STORE_SCHEMA_QUERY_TABLE_FIT_H

#include "store/schema/query_table.h"

#define QUERY_TABLE_HOST_COLUMNS 3 /* columns before the declared fields */

struct query_table_fit {
    struct db *db;
    const struct names *names;
    const struct query_table *table;
    const struct db_shape *wanted; /* the declared shape */
    const struct db_shape *actual; /* the existing table */
    bool create;                   /* schema.create, which selects the advice */
    bool *wrong; /* set if it is a query table of another shape */
    struct diag *diag;
};

/** Returns CONFIG for the first mismatch, naming the table, the column, both
 * shapes and the remedy. */
enum status
query_table_fit_check(const struct query_table_fit *check) MUST_CHECK;

/** The name of the first of the host's columns that does not fit, or NULL. */
const char *query_table_fit_host_column(const struct db *db,
                                        const struct db_shape *wanted,
                                        const struct db_shape *actual);

#endif
