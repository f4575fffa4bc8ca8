/*
 * Scratch SQL -- runs the statements of scratch databases. Most of them return
 * the DDL to run. Call these functions outside a transaction.
 */
#ifndef HOST_DRIVER_DB_SCRATCH_SQL_H
#define HOST_DRIVER_DB_SCRATCH_SQL_H

#include "driver/db/db.h"

struct scratch_row {
    const char *text;
    const char *name; /* the second column, or "" */
};

/** Starts as all zeros. The owner frees `arena`. */
struct scratch_rows {
    struct arena arena;
    struct scratch_row *items;
    size_t count;
};

/** Replaces the rows with those of a query, which needs no catalog. A dialect
 * without the statement gives none. */
enum status scratch_sql_list(struct db *db, struct db_statement statement,
                             struct scratch_rows *rows,
                             struct diag *diag) MUST_CHECK;

/** Runs a script, and commits it. */
enum status scratch_sql_run(struct db *db, struct text script,
                            struct diag *diag) MUST_CHECK;

#endif
