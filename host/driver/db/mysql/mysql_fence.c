/*
 * An operator sets read_only on the old primary before a switchover. The server
 * still lets administrators write, so for such accounts the driver checks
 * read_only before each commit.
 */
#include "driver/db/mysql/mysql_session.h"

#include <stdio.h>

static bool is_exempting(const char *grant)
{
    static const char *const privileges[] = {
        "ALL PRIVILEGES", "SUPER", "READ_ONLY ADMIN", "CONNECTION_ADMIN"};
    const char *end = strstr(grant, " ON *.* ");

    for (size_t i = 0; i < sizeof(privileges) / sizeof(privileges[0]); i++) {
        const char *at = strstr(grant, privileges[i]);

        if (at != NULL && end != NULL && at < end)
            return true;
    }
    return false;
}

/* SHOW GRANTS includes the active roles. */
enum status mysql_fence_open(struct db_session *session, struct diag *diag)
{
    MYSQL_RES *result = NULL;
    MYSQL_ROW row;
    enum status status = mysql_statement_ask(session, "SHOW GRANTS", &result,
                                             diag);

    session->ignores_read_only = status != STATUS_OK;
    if (status != STATUS_OK) /* skip_grant_tables refuses the statement */
        return status == STATUS_PERMANENT ? STATUS_OK : status;
    while ((row = mysql_fetch_row(result)) != NULL)
        session->ignores_read_only |= row[0] != NULL && is_exempting(row[0]);
    mysql_free_result(result);
    return STATUS_OK;
}

static enum status ask(struct db_session *session, const char *or_else,
                       struct diag *diag)
{
    char query[384];

    (void)snprintf(query, sizeof(query),
                   "SELECT 1 FROM DUAL WHERE " MYSQL_IS_READ_ONLY "%s",
                   session->server->read_only, or_else);
    mysql_rows_buffer(session);
    if (mysql_send_query(session->handle, query, strlen(query)) != 0)
        return mysql_fault_lost(session, diag);
    session->fence_sent = true;
    return STATUS_OK;
}

static enum status check(struct db_session *session, const char *or_else,
                         struct diag *diag)
{
    MYSQL_RES *result = NULL;
    bool read_only;

    session->round_trips += !session->fence_sent;
    if ((!session->fence_sent && ask(session, or_else, diag) != STATUS_OK) ||
        mysql_owed_read(session, diag) != STATUS_OK)
        return STATUS_LOST;
    session->fence_sent = false;
    mysql_limits_watch(session, false);
    if (mysql_read_query_result(session->handle) == 0)
        result = mysql_store_result(session->handle);
    mysql_watch_disarm(session->watch);
    if (result == NULL)
        return mysql_fault_handle(session, diag);
    read_only = mysql_num_rows(result) > 0;
    mysql_free_result(result);
    if (!read_only)
        return STATUS_OK;
    (void)!mysql_statement_run(session, "ROLLBACK", NULL);
    session->broken = true;
    return diag_set(diag, STATUS_LOST, DRIVER_READ_ONLY ": it is read-only");
}

enum status mysql_fence_send(struct db_session *session, struct diag *diag)
{
    return session->ignores_read_only ? ask(session, "", diag) : STATUS_OK;
}

enum status mysql_fence_check(struct db_session *session, struct diag *diag)
{
    return session->ignores_read_only ? check(session, "", diag) : STATUS_OK;
}

enum status mysql_fence_writable(struct db_session *session, struct diag *diag)
{
    return check(session,
                 session->server->has_read_only_schemas
                     ? " OR EXISTS (SELECT 1"
                       " FROM information_schema.schemata_extensions"
                       " WHERE schema_name = DATABASE()"
                       " AND options LIKE '%READ ONLY=1%')"
                     : "",
                 diag);
}
