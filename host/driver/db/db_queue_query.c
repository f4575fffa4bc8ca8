#include "driver/db/db_queue_query.h"

#include "driver/db/db_core.h"

#include <assert.h>

enum status db_queue_query(struct db *db, struct db_statement statement,
                           db_row_fn fn, void *arg, int64_t tag,
                           struct diag *diag)
{
    const struct db_sql *sql = db_resolve(db, statement);
    const bool waits = db->driver->behind != NULL;
    enum status status;

    assert(sql->origin == DB_HOST);
    diag = db_core_diag(db, diag);
    status = waits ? db_core_ready(db, diag) : db_core_prepare(db, diag);
    if (status != STATUS_OK)
        return status;
    if (!waits) {
        status = db_rows_each(db, statement, fn, arg, diag);
        if (status != STATUS_OK && db->in_transaction)
            db->failed_tag = tag;
        return db_core_record_status(db, status, diag);
    }
    if (!sql->reads)
        db_core_writes(db);
    queue_statement(&db->queue, sql, statement.params, statement.nparams,
                    DB_ANY_ROWS, tag);
    db->queue.items[db->queue.count - 1].reader = (struct db_reader){db, fn,
                                                                     arg};
    return STATUS_OK;
}

enum status db_queue_query_int64(void *value, struct db_rows *row,
                                 struct diag *diag)
{
    (void)diag;
    if (!db_is_null(row, 0))
        *(int64_t *)value = db_get_int64(row, 0);
    return STATUS_OK;
}

bool db_queue_has_statements(const struct db *db)
{
    for (size_t i = 0; i < db->queue.count; i++)
        if (db->queue.items[i].step == DB_STEP_NONE)
            return true;
    return false;
}
