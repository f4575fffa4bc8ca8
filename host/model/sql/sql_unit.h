/*
 * SQL unit -- calls user code for one unit, and undoes its SQL if it fails.
 * Queued statements are dropped. Once a handler has run a statement
 * immediately, every later call gets a savepoint.
 */
#ifndef HOST_MODEL_SQL_SQL_UNIT_H
#define HOST_MODEL_SQL_SQL_UNIT_H

#include "engine/core/applier.h"
#include "model/sql/handler_sql.h"

struct sql_unit {
    struct handler_sql *sql;
    bool takes_savepoints; /* starts false; maintained by sql_unit_run */
};

/**
 * Calls the user code. FAILED with *failure is a handler error; any other
 * failure is a database error.
 */
typedef enum status (*sql_unit_fn)(void *arg, struct failure *failure,
                                   struct diag *diag);

/** Runs the call and sets *verdict. Any status but OK is a database error. */
enum status sql_unit_run(struct sql_unit *unit, struct db *db, sql_unit_fn call,
                         void *arg, enum apply_verdict *verdict,
                         struct failure *failure, struct diag *diag) MUST_CHECK;

#endif
