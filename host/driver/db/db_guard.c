#include "driver/db/db_guard.h"

#include "driver/db/db_core.h"
#include "driver/db/db_queue_query.h"

static enum status take_answer(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct db *db = arg;

    (void)diag;
    if (db->guard.open.judge != NULL)
        db->guard.failed = db->guard.open.judge(db->guard.open.arg, row,
                                                &db->guard.failure) !=
                           STATUS_OK;
    db->guard.open.judge = NULL;
    return STATUS_OK;
}

static enum status ask(struct db *db, struct diag *diag)
{
    const struct db_guard *open = &db->guard.open;

    return db_queue_query(
        db, DB_BIND_N(open->query, open->params, open->query_params),
        take_answer, db, -1, diag);
}

void db_guard(struct db *db, const struct db_guard *guard)
{
    db->guard.open = *guard;
    (void)!ask(db, NULL);
}

const struct diag *db_guard_failure(const struct db *db)
{
    return db->guard.failed ? &db->guard.failure : NULL;
}

void db_guard_end(struct db *db)
{
    db->guard.open.judge = NULL;
    db->guard.failed = false;
}

bool db_guard_is_alone(const struct db *db)
{
    return db->queue.count == 1 && db->queue.items[0].reader.fn == take_answer;
}

enum status db_guard_settle(struct db *db, struct diag *diag)
{
    const struct db_guard *open = &db->guard.open;
    enum status status;

    if (open->judge == NULL)
        return STATUS_OK;
    /* A rollback may have dropped the queued query. */
    status = ask(db, diag);
    if (status == STATUS_OK && open->assertion != NULL)
        return db_queue(
            db,
            DB_BIND_N(open->assertion, open->params, open->assertion_params), 1,
            -1, diag);
    if (status == STATUS_OK)
        status = db_core_prepare(db, diag);
    return status == STATUS_OK ? db_core_ready(db, diag) : status;
}
