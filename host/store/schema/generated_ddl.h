/*
 * Generated DDL -- statements and descriptions that a query builds from the
 * database's catalog, one per row.
 */
#ifndef HOST_STORE_SCHEMA_GENERATED_DDL_H
#define HOST_STORE_SCHEMA_GENERATED_DDL_H

#include "driver/db/db.h"

struct generated_ddl {
    struct arena arena; /* the caller frees it */
    const char **lines;
    size_t count;
};

/** Runs the query and appends the first column of each row. */
enum status generated_ddl_read(struct db *db, struct db_statement statement,
                               struct generated_ddl *ddl,
                               struct diag *diag) MUST_CHECK;

/** Runs the generated statements, inside db_begin_schema. REFUSED, with the
 * statement, if the database rejects one. */
enum status generated_ddl_run(struct db *db, struct db_statement statement,
                              struct diag *diag) MUST_CHECK;

#endif
