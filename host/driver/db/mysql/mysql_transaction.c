#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"

#include <stdio.h>

static void begun(struct db_session *session, bool writes)
{
    session->writes = writes;
    session->in_transaction = true;
    session->schema = false;
    session->gone = false;
}

enum status mysql_transaction_end_alone(struct db_session *session,
                                        enum status status, struct diag *diag)
{
    struct diag unseen;

    if (session->in_transaction || session->broken)
        return status;
    if (session->touched && status == STATUS_OK)
        status = mysql_statement_run(session, "COMMIT", diag);
    else if (session->touched &&
             mysql_statement_run(session, "ROLLBACK", &unseen) != STATUS_OK)
        session->broken = true;
    session->touched = false;
    return status;
}

enum status mysql_transaction_end_reading(struct db_session *session,
                                          enum status status, struct diag *diag)
{
    if (status != STATUS_OK || session->in_transaction || session->broken ||
        !session->touched)
        return mysql_transaction_end_alone(session, status, diag);
    session->touched = false;
    return mysql_owed_send(session, "COMMIT", diag);
}

/* Without autocommit, the first statement begins the transaction. A read-only
 * transaction sets its isolation level and snapshot in one round trip. */
enum status mysql_transaction_begin(struct db_session *session, bool write,
                                    struct diag *diag)
{
    enum status status = mysql_connect_check(session, diag);

    if (status == STATUS_OK) /* an earlier result may still be open */
        status = mysql_transaction_end_alone(session, status, diag);
    if (status == STATUS_OK && !write) {
        status = mysql_statement_run_two(
            session, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY", diag);
        session->touched = true;
    } else if (status == STATUS_OK) {
        status = mysql_galera_begin(session, diag);
    }
    if (status == STATUS_OK)
        begun(session, write);
    return status;
}

static enum status end_transaction(struct db_session *session, const char *how,
                                   struct diag *diag)
{
    enum status status = STATUS_OK;

    mysql_rows_end_all(session);
    session->guarded = false;
    if (session->touched)
        status = session->writes ? mysql_statement_run(session, how, diag)
                                 : mysql_owed_send(session, how, diag);
    session->touched = false;
    return status;
}

static enum status run_query_int(struct db_session *session, const char *text,
                                 int64_t *value, struct diag *diag)
{
    struct db_sql sql = db_sql_make(text_of(text), DB_HOST);
    struct db_rows *rows;
    enum status status;
    bool more;

    *value = 0;
    status = mysql_rows_query(session, &sql, NULL, 0, &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = mysql_rows_next(rows, &more, diag);
    if (status == STATUS_OK && more && mysql_value_type(rows, 0) != DB_NULL)
        *value = mysql_value_int64(rows, 0);
    mysql_rows_close(rows);
    return status;
}

static bool release_schema_lock(struct db_session *session)
{
    char text[128];

    (void)snprintf(text, sizeof(text), "DO RELEASE_LOCK(%s)",
                   session->server->schema_lock);
    return mysql_statement_run(session, text, NULL) == STATUS_OK;
}

/* DDL commits implicitly, so a transaction cannot exclude another host that
 * creates tables. A lock named after the database is used instead. */
enum status mysql_transaction_begin_schema(struct db_session *session,
                                           struct diag *diag)
{
    int64_t seconds = session->busy_timeout / CLOCK_SECOND;
    int64_t got = 0;
    char text[128];
    enum status status = mysql_connect_check(session, diag);

    if (status == STATUS_OK)
        status = mysql_fence_check(session, diag);
    if (status != STATUS_OK)
        return status;
    (void)snprintf(text, sizeof(text), "SELECT GET_LOCK(%s, %d)",
                   session->server->schema_lock,
                   seconds < 1 ? 1 : (int)seconds);
    status = run_query_int(session, text, &got, diag);
    if (status != STATUS_OK)
        return status;
    if (got != 1)
        return diag_set(diag, STATUS_CONFLICT,
                        "another program is creating tables in this database; "
                        "timed out after %.1f seconds",
                        (double)session->busy_timeout / CLOCK_SECOND);
    status = mysql_galera_lock_schema(session, diag);
    if (status != STATUS_OK) {
        session->broken = session->broken || !release_schema_lock(session);
        return status;
    }
    begun(session, true);
    session->schema = true;
    return STATUS_OK;
}

static bool end_schema(struct db_session *session)
{
    if (!session->schema)
        return true;
    session->schema = false;
    mysql_galera_unlock_schema(session);
    return release_schema_lock(session);
}

bool mysql_transaction_rollback(struct db_session *session, struct diag *why)
{
    enum status status = STATUS_LOST;

    session->in_transaction = false;
    session->gone = false;
    if (!session->broken)
        status = end_transaction(session, "ROLLBACK", why);
    if (session->broken || status != STATUS_OK || !end_schema(session))
        session->broken = true;
    session->schema = false;
    return !session->broken;
}

/* The transaction ends whether or not COMMIT succeeds, but only some errors
 * prove that nothing was committed. */
enum status mysql_transaction_commit(struct db_session *session,
                                     struct diag *diag)
{
    enum status status = STATUS_OK;

    if (session->gone) {
        (void)mysql_transaction_rollback(session, NULL);
        return diag_set(diag, STATUS_CONFLICT,
                        "the server rolled the transaction back early; nothing "
                        "was committed");
    }
    mysql_rows_end_all(session);
    if (session->writes && session->touched)
        status = mysql_fence_check(session, diag);
    if (status == STATUS_OK)
        status = mysql_galera_check_commit(session, diag);
    if (status == STATUS_OK)
        status = end_transaction(session, "COMMIT", diag);
    if (status != STATUS_OK && status != STATUS_CONFLICT) {
        session->broken = true;
        if (diag != NULL)
            diag->status = STATUS_LOST;
        return STATUS_LOST;
    }
    if (status == STATUS_OK) {
        session->in_transaction = false;
        /* The COMMIT succeeded, so the next call reports the lost
         * connection. */
        if (!end_schema(session))
            session->broken = true;
    }
    return status;
}

/* --- savepoints ----------------------------------------------------------- */

static enum status run_numbered(struct db_session *session, const char *what,
                                int depth, struct diag *diag)
{
    char text[64];

    if (session->gone)
        return diag_set(diag, STATUS_CONFLICT,
                        "the server rolled the whole transaction back");
    if (session->broken)
        return mysql_connect_check(session, diag);
    (void)snprintf(text, sizeof(text), "%s moontide_%d", what, depth);
    session->touched = true;
    return mysql_statement_run(session, text, diag);
}

enum status mysql_transaction_savepoint(struct db_session *session, int depth,
                                        struct diag *diag)
{
    return run_numbered(session, "SAVEPOINT", depth, diag);
}

enum status mysql_transaction_release(struct db_session *session, int depth,
                                      struct diag *diag)
{
    return run_numbered(session, "RELEASE SAVEPOINT", depth, diag);
}

/* The savepoint needs no release: the next one at this depth replaces it. */
enum status mysql_transaction_rollback_to(struct db_session *session, int depth,
                                          struct diag *diag)
{
    return run_numbered(session, "ROLLBACK TO SAVEPOINT", depth, diag);
}
