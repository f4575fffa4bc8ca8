/*
 * On Galera, a node applies the commits of other nodes late, and aborts the
 * local transactions that are in their way. Row locks and named locks hold only
 * on their own node.
 */
#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/system.h"
#include "driver/db/sql_scan.h"

#include <mysqld_error.h>

#define BEGUN "SAVEPOINT moontide_begun"
#define TOUCH "/*touch "

/* The row of this table is the schema lock. The named lock excludes the
 * sessions of one node, so a row of this node was left by a crash. */
#define LOCK_TABLE "MOONTIDE_SCHEMA_LOCK"
#define LOCK_END   "UTC_TIMESTAMP() + INTERVAL 90 SECOND"
#define THIS_NODE                                                              \
    "(SELECT MD5(variable_value) FROM information_schema.global_status"        \
    " WHERE variable_name = 'WSREP_GCOMM_UUID')"
#define LOCK_PAUSE_US (CLOCK_SECOND / 20)

enum status mysql_galera_open(struct db_session *session, struct diag *diag)
{
    return session->galera
               ? mysql_statement_run(session, "SET SESSION wsrep_sync_wait = 7",
                                     diag)
               : STATUS_OK;
}

/* --- aborted transactions ------------------------------------------------- */

/* The server can abort a transaction during an array execution and still answer
 * OK. Later statements then start a new transaction, which lacks the
 * savepoint. */
enum status mysql_galera_begin(struct db_session *session, struct diag *diag)
{
    enum status status;

    if (!session->galera)
        return STATUS_OK;
    session->touched = true;
    status = mysql_statement_run_two(session, "START TRANSACTION", BEGUN, diag);
    session->guarded = status == STATUS_OK;
    return status;
}

static enum status aborted(struct db_session *session, struct diag *diag)
{
    return mysql_fault(session, ER_LOCK_DEADLOCK,
                       "the cluster aborted the transaction", diag);
}

enum status mysql_galera_check_answer(struct db_session *session,
                                      struct diag *diag)
{
    return session->guarded && (session->handle->server_status &
                                SERVER_STATUS_IN_TRANS) == 0
               ? aborted(session, diag)
               : STATUS_OK;
}

enum status mysql_galera_check_commit(struct db_session *session,
                                      struct diag *diag)
{
    enum status status = session->guarded ? mysql_statement_run(
                                                session, "RELEASE " BEGUN, diag)
                                          : STATUS_OK;

    return status == STATUS_PERMANENT ? aborted(session, diag) : status;
}

/* --- row locks ------------------------------------------------------------ */

static size_t count_params(struct text sql)
{
    struct mysql_placeholders placeholders = {.count = 0};
    struct buffer unused = BUFFER_EMPTY;

    mysql_scan_placeholders(sql, &unused, &placeholders);
    buffer_free(&unused);
    mem_free(placeholders.numbers);
    return placeholders.nparams;
}

enum status mysql_galera_touch(struct db_session *session,
                               const struct db_sql *sql,
                               const struct db_value *params, size_t nparams,
                               struct diag *diag)
{
    const char *end = sql->text.data + sql->text.len, *at = NULL, *stop;
    enum status status = STATUS_OK;

    if (session->galera && session->in_transaction && sql->origin == DB_HOST)
        at = memmem(sql->text.data, sql->text.len, TOUCH, strlen(TOUCH));
    if (at == NULL)
        return STATUS_OK;
    for (at += strlen(TOUCH);
         status == STATUS_OK &&
         (stop = memchr(at, ';', (size_t)(end - at))) != NULL;
         at = stop + 1) {
        const struct db_sql touch = db_sql_make(
            (struct text){at, (size_t)(stop - at)}, DB_HOST);
        size_t used = count_params(touch.text);

        status = mysql_statement_execute(session, NULL, &touch, params,
                                         used < nparams ? used : nparams, NULL,
                                         diag);
    }
    return status;
}

/* --- the schema lock ------------------------------------------------------ */

static enum status try_lock(struct db_session *session, struct diag *diag)
{
    enum status status = mysql_statement_run(
        session,
        "DELETE FROM " LOCK_TABLE
        " WHERE expires_at < UTC_TIMESTAMP() OR node = " THIS_NODE,
        diag);

    /* IF NOT EXISTS would abort the other users of an existing table. */
    if (status == STATUS_PERMANENT &&
        mysql_errno(session->handle) == ER_NO_SUCH_TABLE)
        status = mysql_statement_run(session,
                                     "CREATE TABLE IF NOT EXISTS " LOCK_TABLE
                                     " (id INT PRIMARY KEY,"
                                     " node BINARY(32), expires_at DATETIME)",
                                     diag);
    if (status == STATUS_OK)
        status = mysql_statement_run(session,
                                     "INSERT INTO " LOCK_TABLE
                                     " SELECT 1, " THIS_NODE ", " LOCK_END,
                                     diag);
    if (status == STATUS_OK)
        return mysql_statement_run(session, "COMMIT", diag);
    if (!session->broken)
        (void)!mysql_statement_run(session, "ROLLBACK", NULL);
    return status == STATUS_UNIQUE ? STATUS_CONFLICT : status;
}

enum status mysql_galera_lock_schema(struct db_session *session,
                                     struct diag *diag)
{
    int64_t until = clock_monotonic() + session->busy_timeout;
    enum status status = STATUS_OK;

    while (session->galera &&
           (status = try_lock(session, diag)) == STATUS_CONFLICT &&
           clock_monotonic() < until)
        system_sleep(LOCK_PAUSE_US);
    if (status == STATUS_CONFLICT)
        return diag_set(diag, status,
                        "a program on another node of the cluster is creating "
                        "tables in this database");
    return status;
}

enum status mysql_galera_renew_schema(struct db_session *session,
                                      struct diag *diag)
{
    enum status status;

    if (!session->galera || !session->schema)
        return STATUS_OK;
    session->touched = true;
    status = mysql_statement_run(session,
                                 "UPDATE " LOCK_TABLE
                                 " SET expires_at = " LOCK_END
                                 " WHERE node = " THIS_NODE,
                                 diag);
    /* The lock may have expired during a long statement. */
    if (status == STATUS_OK && mysql_statement_matched(session) == 0)
        return diag_set(diag, STATUS_CONFLICT,
                        "a program on another node of the cluster has taken "
                        "over the schema lock");
    return status;
}

void mysql_galera_unlock_schema(struct db_session *session)
{
    if (session->galera &&
        mysql_statement_run_two(
            session, "DELETE FROM " LOCK_TABLE " WHERE node = " THIS_NODE,
            "COMMIT", NULL) == STATUS_CONFLICT)
        (void)!mysql_statement_run(session, "ROLLBACK", NULL);
}
