/*
 * Statements whose answer nobody waits for, such as the end of a transaction
 * that has only read. The answer is read before that of the next statement.
 */
#include "driver/db/mysql/mysql_session.h"

#include <poll.h>

#define OWED_MAX 16 /* their answers must fit into the socket buffers */

enum status mysql_owed_send(struct db_session *session, const char *text,
                            struct diag *diag)
{
    /* On Galera, these statements can fail and leave the session usable. */
    if (session->galera || !mysql_client_pipelines())
        return mysql_statement_run(session, text, diag);
    mysql_rows_buffer(session);
    if (session->owed == OWED_MAX &&
        mysql_owed_read(session, diag) != STATUS_OK)
        return STATUS_LOST;
    if (mysql_send_query(session->handle, text, strlen(text)) != 0)
        return mysql_fault_lost(session, diag);
    session->owed++;
    return STATUS_OK;
}

enum status mysql_owed_read(struct db_session *session, struct diag *diag)
{
    while (session->owed > 0) {
        bool failed;

        session->owed--;
        mysql_limits_watch(session, false);
        failed = mysql_read_query_result(session->handle) != 0;
        if (mysql_watch_disarm(session->watch) || failed) {
            session->owed = 0;
            return mysql_fault_lost(session, diag);
        }
    }
    return STATUS_OK;
}

void mysql_owed_close(struct db_session *session)
{
    if (session->owed > 0 && !session->broken &&
        poll(&(struct pollfd){mysql_client.socket(session->handle), POLLIN, 0},
             1, (int)(DRIVER_CLOSE_US / 1000)) > 0)
        (void)!mysql_owed_read(session, NULL);
    session->owed = 0;
}
