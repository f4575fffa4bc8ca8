#include "store/schema/schema_guard.h"

#include "base/refusal.h"
#include "driver/db/db_guard.h"
#include "sql_statements.h"
#include "store/schema/schema.h"

#include <inttypes.h>

#define CAUSE "program-outdated"

enum status schema_guard_check(int64_t oldest_program, struct diag *diag)
{
    if (oldest_program <= SCHEMA_VERSION)
        return STATUS_OK;
    diag_set(diag, STATUS_REFUSED,
             "a newer release has migrated the database, which now needs a "
             "program for schema version %" PRId64
             " or later; this one is for version %d, so upgrade moontide",
             oldest_program, SCHEMA_VERSION);
    return refusal_set(diag, CAUSE);
}

static enum status judge(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)arg;
    return schema_guard_check(db_get_int64(row, 0), diag);
}

void schema_guard(struct db *db)
{
    const bool counts = (db_abilities(db) & DB_SEES_EARLIER) != 0;
    const struct db_guard guard = {
        .query = db_sql_of(db, SQL_SCHEMA_OLDEST_PROGRAM),
        .judge = judge,
        .assertion = counts ? db_sql_of(db, SQL_SCHEMA_ADMITS) : NULL,
        .params = {db_integer(SCHEMA_VERSION)},
        .assertion_params = 1,
    };

    db_guard(db, &guard);
}

bool schema_guard_refused(const struct diag *diag)
{
    return strcmp(diag->constraint, CAUSE) == 0;
}
