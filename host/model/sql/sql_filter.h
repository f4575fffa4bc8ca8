/*
 * SQL filter -- refuses or redirects the SQL of handlers that must stay inside
 * their own tables, as in a side-by-side rebuild or a trial.
 */
#ifndef HOST_MODEL_SQL_SQL_FILTER_H
#define HOST_MODEL_SQL_SQL_FILTER_H

#include "driver/db/db.h"

struct sql_redirect; /* model/sql/sql_redirect.h */

/** Starts as zero, which passes everything. The owner may set the members. */
struct sql_filter {
    /** Optional: refuses the text of a statement with INVALID. */
    enum status (*guard)(void *arg, struct text statement, struct diag *diag);
    void *guard_arg;
    /** Optional: sees the table of each upsert, with `guard_arg`. */
    void (*upserts)(void *arg, const char *table);
    struct sql_redirect *redirect; /* optional; borrowed */
    /** Why the redirect last refused SQL, or NULL. The script may have caught
     * that error. */
    const char *refusal;
};

/* These return NULL and fill `diag` after a refusal. The result and `refusal`
 * may live in `arena`. */

const struct db_sql *sql_filter_statement(struct sql_filter *filter,
                                          const struct db_sql *statement,
                                          struct arena *arena,
                                          struct diag *diag);
const char *sql_filter_table(struct sql_filter *filter, const char *table,
                             struct arena *arena, struct diag *diag);

#endif
