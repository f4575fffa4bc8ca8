#include "engine/rows/release_guard.h"

#include "driver/db/db_guard.h"
#include "sql_statements.h"
#include "store/schema/schema.h"
#include "store/schema/schema_guard.h"

static enum status judge(void *arg, struct db_rows *row, struct diag *diag)
{
    struct release_guard *guard = arg;
    const struct text own = text_of(guard->digest);
    const enum status status = schema_guard_check(db_get_int64(row, 0), diag);

    if (status != STATUS_OK)
        return status;
    if (db_is_null(row, 1) || !text_equal(db_get_text(row, 1), own))
        return diag_set(diag, STATUS_REFUSED, "another release was deployed");
    if (!text_equal(db_get_text(row, 2), own))
        text_clean(db_get_text(row, 2), guard->offered, sizeof(guard->offered));
    return STATUS_OK;
}

void release_guard(const struct releases *all, struct release_guard *guard)
{
    struct db *db = all->db;
    const bool counts = (db_abilities(db) & DB_SEES_EARLIER) != 0;
    const struct db_guard statements = {
        .query = db_sql_of(db, SQL_RELEASE_GUARD),
        .judge = judge,
        .arg = guard,
        .assertion = counts ? db_sql_of(db, SQL_RELEASE_ADMITS) : NULL,
        .params = {db_string(all->application), db_string(guard->digest),
                   db_integer(SCHEMA_VERSION)},
        .query_params = 1,
        .assertion_params = 3,
    };

    guard->offered[0] = '\0';
    db_guard(db, &statements);
}
