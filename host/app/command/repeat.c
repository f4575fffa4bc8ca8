#include "app/command/repeat.h"

#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

/* Changes that are replicated, and then undone. Each kind of writer has the
 * privileges for one of them. A database with sequences has only the first,
 * which needs no parameter and no undo there. */
static const struct change {
    enum sql_statement make, undo;
    size_t nparams;
} CHANGES[] = {
    {SQL_REPEAT_CONFIRM, SQL_REPEAT_CONFIRM, 1},
    {SQL_REPEAT_CONFIRM_CAPTURE, SQL_REPEAT_CONFIRM_CAPTURE, 1},
    {SQL_REPEAT_CONFIRM_INSERT, SQL_REPEAT_CONFIRM_DELETE, 0},
};

static enum status replicate(struct application *app, const struct change *c,
                             struct diag *diag)
{
    const struct db_value up = db_integer(1), down = db_integer(-1);
    const bool undoes = (db_abilities(app->db) & DB_CAN_SEQUENCE) == 0;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = db_write(
            app->db, DB_BIND_N(c->make, &up, undoes ? c->nparams : 0), diag);
    if (status == STATUS_OK && undoes)
        status = db_write(app->db, DB_BIND_N(c->undo, &down, c->nparams), diag);
    return db_end(app->db, status, diag);
}

/* A change is denied even where no replica makes it necessary. */
static enum status report_denial(struct application *app, struct diag *diag)
{
    const struct diag denial = *diag;
    bool waits = false;
    int64_t one;
    enum status status = db_query_int64(app->db, SQL(REPEAT_WAITS), &one,
                                        &waits, diag);

    if (status == STATUS_OK && waits)
        log_write(
            &app->log, LOG_WARN, NULL,
            "a repeated write cannot wait for the synchronous replicas until "
            "this privilege is granted: %s",
            denial.message);
    return status;
}

static enum status take_wait(void *needed, struct db_rows *row,
                             struct diag *diag)
{
    (void)row;
    (void)diag;
    *(bool *)needed = true;
    return STATUS_OK;
}

enum status repeat_ask(struct application *app, bool *needed, struct diag *diag)
{
    *needed = false;
    if (catalog_raw(db_dialect(app->db), SQL_REPEAT_WAITS).len == 0)
        return STATUS_OK;
    return db_queue_query(app->db, SQL(REPEAT_WAITS), take_wait, needed, -1,
                          diag);
}

enum status repeat_confirm(struct application *app, struct diag *diag)
{
    enum status status = STATUS_OK;
    bool denied = false;

    for (size_t i = 0;
         i < sizeof(CHANGES) / sizeof(*CHANGES) &&
         catalog_raw(db_dialect(app->db), CHANGES[i].make).len > 0;
         i++) {
        status = replicate(app, &CHANGES[i], diag);
        denied = status == STATUS_PERMANENT && diag->denied;
        if (!denied)
            break;
    }
    if (denied)
        status = report_denial(app, diag);
    /* Another server may lack the write, so the client must ask again. */
    if (status == STATUS_LOST)
        diag_wrap(diag, "the write was stored before, but its replication is "
                        "not confirmed");
    return status;
}
