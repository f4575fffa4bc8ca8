#include "driver/db/mysql/mysql_session.h"

#include <inttypes.h>
#include <stdlib.h>

/* Session settings that override the server's configuration. READ COMMITTED
 * lets a poll see everything committed since the last one. In this SQL mode,
 * values are never truncated or invented, "name" quotes a name, a backslash is
 * an ordinary character, || concatenates, and on MariaDB an UPDATE sees the old
 * values. */
#define SQL_MODE                                                               \
    "STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,"                          \
    "ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,ANSI_QUOTES,"           \
    "NO_BACKSLASH_ESCAPES,PIPES_AS_CONCAT"

#define LONGEST_SECONDS 31536000 /* the maximum of the servers' timeouts */

static const char *name_in_version(const char *version)
{
    static const char *const names[] = {"TiDB", "Vitess"};

    for (size_t i = 0; i < sizeof(names) / sizeof(*names); i++)
        if (strstr(version, names[i]) != NULL)
            return names[i];
    return NULL;
}

/* SHOW lists only the variables that this kind of server has. */
static enum status find_cluster(struct db_session *session, struct diag *diag)
{
    bool grouped = false, many_primaries = false;
    MYSQL_RES *result;
    MYSQL_ROW row;
    enum status status = mysql_statement_ask(
        session,
        "SHOW GLOBAL VARIABLES WHERE variable_name IN ('wsrep_on',"
        " 'group_replication_group_name',"
        " 'group_replication_single_primary_mode')",
        &result, diag);

    if (status != STATUS_OK)
        return status;
    session->galera = false;
    while ((row = mysql_fetch_row(result)) != NULL) {
        const char *value = row[1] != NULL ? row[1] : "";

        if (strcmp(row[0], "wsrep_on") == 0)
            session->galera = strcmp(value, "ON") == 0;
        else if (strcmp(row[0], "group_replication_group_name") == 0)
            grouped = *value != '\0';
        else
            many_primaries = strcmp(value, "OFF") == 0;
    }
    mysql_free_result(result);
    session->unproven = name_in_version(mysql_get_server_info(session->handle));
    if (grouped && many_primaries)
        session->unproven = "Group Replication with several primaries";
    /* Only MariaDB's statements have touches. */
    if (session->galera &&
        strcmp(session->server->dialect.name, "mysql") != 0) {
        session->unproven = "Galera for MySQL, or Percona XtraDB Cluster";
        session->galera = false;
    }
    return mysql_galera_open(session, diag);
}

/* A subcommand that only reads may wait for the reader of its output, and holds
 * no row lock meanwhile. */
static bool may_pause(const struct db_session *session)
{
    return session->read_only && !session->foreign && session->silence == 0;
}

/*
 * Overrides every server default that could truncate a result, refuse a
 * statement or end a batch. The values are explicit, because DEFAULT would
 * restore the server's setting. All idle timeouts inside a transaction are set
 * to `silence`.
 */
static enum status run_settings(struct db_session *session, struct diag *diag)
{
    struct buffer *text = &session->text;
    const bool pauses = may_pause(session);
    const int64_t silence = pauses ? LONGEST_SECONDS
                                   : mysql_limits_silence_seconds(session);
    enum status status;

    buffer_clear(text);
    buffer_printf(text, "SET NAMES utf8mb4 COLLATE %s",
                  session->server->collation);
    status = mysql_statement_run_two(
        session, text->data,
        "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED", diag);
    if (status != STATUS_OK)
        return status;
    buffer_clear(text);
    buffer_printf(text,
                  "SET SESSION autocommit = 0, time_zone = '+00:00',"
                  " innodb_lock_wait_timeout = %" PRId64 ","
                  " lock_wait_timeout = %" PRId64 ","
                  " foreign_key_checks = 1, unique_checks = 1,"
                  " completion_type = NO_CHAIN, sql_auto_is_null = 0,"
                  /* English, because the driver parses some messages. */
                  " lc_messages = 'en_US',"
                  " sql_safe_updates = 0, sql_big_selects = 1,"
                  " sql_select_limit = 18446744073709551615,"
                  " group_concat_max_len = 16777216,"
                  " default_storage_engine = InnoDB",
                  mysql_limits_lock_seconds(session),
                  mysql_limits_lock_seconds(session));
    if (pauses)
        buffer_printf(text, ", net_write_timeout = %d", LONGEST_SECONDS);
    if (session->server->has_timeouts)
        buffer_printf(text,
                      ", sql_mode = '" SQL_MODE ",SIMULTANEOUS_ASSIGNMENT',"
                      " max_recursive_iterations = 4294967295,"
                      " max_statement_time = 0,"
                      " idle_transaction_timeout = %" PRId64 ","
                      " idle_write_transaction_timeout = %" PRId64 ","
                      " idle_readonly_transaction_timeout = %" PRId64,
                      silence, silence, silence);
    else
        buffer_printf(text,
                      ", sql_mode = '" SQL_MODE "',"
                      " cte_max_recursion_depth = 4294967295,"
                      " max_execution_time = 0, wait_timeout = %" PRId64,
                      silence);
    return mysql_statement_run_two(session, text->data,
                                   session->read_only
                                       ? "SET SESSION TRANSACTION READ ONLY"
                                       : "SET SESSION TRANSACTION READ WRITE",
                                   diag);
}

/* Reads the settings back, because a proxy may have swallowed them. Also
 * refuses a read-only server. */
static enum status check_settings(struct db_session *session, struct diag *diag)
{
    static const char query[] =
        "SELECT @@max_allowed_packet,"
        " " MYSQL_IS_READ_ONLY ","
        " @@autocommit = 0 AND @@%s = 'READ-COMMITTED'"
        " AND @@time_zone = '+00:00'"
        " AND @@character_set_client = 'utf8mb4'"
        " AND @@collation_connection = '%s'"
        " AND @@sql_mode LIKE '%%STRICT_ALL_TABLES%%'"
        " AND @@sql_mode LIKE '%%ANSI_QUOTES%%'"
        " AND @@sql_mode LIKE '%%NO_BACKSLASH_ESCAPES%%', @@server_id";
    MYSQL_RES *result;
    MYSQL_ROW row;
    enum status status;
    bool good, replica = false;

    buffer_clear(&session->text);
    buffer_printf(&session->text, query, session->server->read_only,
                  session->server->isolation, session->server->collation);
    status = mysql_statement_ask(session, session->text.data, &result, diag);
    if (status != STATUS_OK)
        return status;
    row = mysql_fetch_row(result);
    good = row != NULL && row[0] != NULL && row[1] != NULL && row[2] != NULL &&
           *row[2] == '1';
    if (good) {
        session->packet_max = strtoull(row[0], NULL, 10);
        session->server_id = row[3] != NULL ? strtoull(row[3], NULL, 10) : 0;
        replica = *row[1] != '0' && !session->foreign;
    }
    mysql_free_result(result);
    if (replica)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "the server %.64s is read-only (a replica, or set so "
                        "with read_only): positions and checkpoints are read "
                        "from the primary only; name it in the URL",
                        mysql_get_host_info(session->handle));
    if (good)
        return STATUS_OK;
    return diag_set(diag, STATUS_PERMANENT,
                    "the server did not keep the session's settings (READ "
                    "COMMITTED, UTC, utf8mb4, strict mode); a proxy that "
                    "shares connections cannot be used");
}

enum status mysql_settings_apply(struct db_session *session, struct diag *diag)
{
    enum status status = run_settings(session, diag);

    if (status == STATUS_OK) /* the server's default limits would refuse it */
        status = find_cluster(session, diag);
    return status == STATUS_OK ? check_settings(session, diag) : status;
}
