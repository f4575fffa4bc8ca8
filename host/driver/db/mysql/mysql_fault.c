#include "driver/db/mysql/mysql_session.h"

#include "driver/db/db_cluster.h"

#include <errmsg.h>
#include <inttypes.h>
#include <mysqld_error.h>

/* MySQL or MariaDB error codes that one of the client libraries' headers lacks.
 */
#define ERROR_FILE_CREATE       1
#define ERROR_FILE_WRITE        3 /* "Error writing file ... Errcode: 28" */
#define ERROR_NO_MEMORY         5
#define ERROR_NO_FILE_HANDLES   23
#define ERROR_DISK_FULL         1021
#define ERROR_CLUSTER_NOT_READY 1047 /* a Galera node outside the cluster */
#define ERROR_NORMAL_SHUTDOWN   1077
#define ERROR_GOT_SIGNAL        1078
#define ERROR_FORCED_RECOVERY   1881
#define ERROR_CONNECTION_KILLED 1927
#define ERROR_STATEMENT_TIMEOUT 1969
#define ERROR_QUERY_TIMEOUT     3024 /* MySQL's equivalent of MariaDB's 1969 */
#define ERROR_REPLICATION_HOOK  3100 /* a replication member left its group */
#define ERROR_CERTIFICATION     3101 /* a conflict with another member */
#define ERROR_SESSION_KILLED    3169
#define ERROR_LOCK_NOWAIT       3572
#define ERROR_DISK_FULL_NOWAIT  3675
#define ERROR_MEMBER_RECOVERING 3796
#define ERROR_MEMBER_STOPPING   3799
#define ERROR_SCHEMA_READ_ONLY  3989
#define ERROR_CLIENT_SILENT     4031
#define ERROR_PRIMARY_CHANGES   4094 /* the group is moving its primary */
#define ERROR_SERVER_LOST_WHILE 2055
#define ERROR_NET_READ          5013
#define ERROR_NET_WRITE         5014

enum error_class {
    CLASS_PERMANENT,
    CLASS_UNIQUE,
    CLASS_CONFLICT, /* the server rolled everything back */
    /* The server undid only the statement; the driver rolls back the
     * transaction. */
    CLASS_LOCK_WAIT,
    CLASS_STALE, /* the prepared statement is out of date */
    CLASS_LOST,
    CLASS_READ_ONLY,
    CLASS_UNAVAILABLE,
    CLASS_TIME,
    CLASS_SIZE,
};

static const struct {
    unsigned code;
    enum error_class error_class;
} codes[] = {
    {ER_DUP_ENTRY, CLASS_UNIQUE},
    {ER_DUP_ENTRY_WITH_KEY_NAME, CLASS_UNIQUE},
    {ER_DUP_UNIQUE, CLASS_UNIQUE},
    {ER_LOCK_DEADLOCK, CLASS_CONFLICT},
    {ER_XA_RBDEADLOCK, CLASS_CONFLICT},
    {ERROR_CERTIFICATION, CLASS_CONFLICT},
    {ERROR_LOCK_NOWAIT, CLASS_LOCK_WAIT},
    {ER_CHECKREAD, CLASS_LOCK_WAIT},
    {ER_LOCK_WAIT_TIMEOUT, CLASS_LOCK_WAIT},
    {ER_LOCK_ABORTED, CLASS_LOCK_WAIT},
    {ER_QUERY_INTERRUPTED, CLASS_LOCK_WAIT},
    {ER_TABLE_DEF_CHANGED, CLASS_LOCK_WAIT}, /* altered after the snapshot */
    {ER_NEED_REPREPARE, CLASS_STALE},
    {CR_NEW_STMT_METADATA, CLASS_STALE},
    {CR_SERVER_GONE_ERROR, CLASS_LOST},
    {CR_SSL_CONNECTION_ERROR, CLASS_LOST}, /* any I/O error under TLS */
    {ERROR_NET_READ, CLASS_LOST},
    {ERROR_NET_WRITE, CLASS_LOST},
    {ER_UNKNOWN_STMT_HANDLER, CLASS_LOST}, /* a pooler changed the session */
    {CR_SERVER_LOST, CLASS_LOST},
    {CR_COMMANDS_OUT_OF_SYNC, CLASS_LOST},
    {CR_MALFORMED_PACKET, CLASS_LOST},
    {ERROR_SERVER_LOST_WHILE, CLASS_LOST},
    {ER_SERVER_SHUTDOWN, CLASS_LOST},
    {ERROR_NORMAL_SHUTDOWN, CLASS_LOST},
    {ERROR_GOT_SIGNAL, CLASS_LOST},
    {ER_SHUTDOWN_COMPLETE, CLASS_LOST},
    {ER_ABORTING_CONNECTION, CLASS_LOST},
    {ER_NET_READ_ERROR_FROM_PIPE, CLASS_LOST},
    {ER_NET_FCNTL_ERROR, CLASS_LOST},
    {ER_NET_PACKETS_OUT_OF_ORDER, CLASS_LOST},
    {ER_NET_UNCOMPRESS_ERROR, CLASS_LOST},
    {ER_NET_READ_ERROR, CLASS_LOST},
    {ER_NET_READ_INTERRUPTED, CLASS_LOST},
    {ER_NET_ERROR_ON_WRITE, CLASS_LOST},
    {ER_NET_WRITE_INTERRUPTED, CLASS_LOST},
    {ER_NEW_ABORTING_CONNECTION, CLASS_LOST},
    {ERROR_CONNECTION_KILLED, CLASS_LOST},
    {ER_SERVER_OFFLINE_MODE, CLASS_LOST},
    {ERROR_REPLICATION_HOOK, CLASS_LOST},
    {ERROR_PRIMARY_CHANGES, CLASS_LOST},
    {ERROR_MEMBER_RECOVERING, CLASS_LOST},
    {ERROR_MEMBER_STOPPING, CLASS_LOST},
    {ERROR_SESSION_KILLED, CLASS_LOST},
    {ERROR_CLIENT_SILENT, CLASS_LOST},
    {ERROR_CLUSTER_NOT_READY, CLASS_LOST},
    {ER_OPTION_PREVENTS_STATEMENT, CLASS_READ_ONLY},
    {ER_READ_ONLY_MODE, CLASS_READ_ONLY},
    {ERROR_FILE_WRITE, CLASS_UNAVAILABLE},
    {ER_CON_COUNT_ERROR, CLASS_UNAVAILABLE},
    {ER_TOO_MANY_USER_CONNECTIONS, CLASS_UNAVAILABLE},
    {ER_USER_LIMIT_REACHED, CLASS_UNAVAILABLE},
    {ER_OUT_OF_RESOURCES, CLASS_UNAVAILABLE},
    {ER_OUTOFMEMORY, CLASS_UNAVAILABLE},
    {ERROR_FILE_CREATE, CLASS_UNAVAILABLE},
    {ERROR_NO_MEMORY, CLASS_UNAVAILABLE},
    {ERROR_NO_FILE_HANDLES, CLASS_UNAVAILABLE},
    {CR_OUT_OF_MEMORY, CLASS_UNAVAILABLE},
    {ERROR_DISK_FULL_NOWAIT, CLASS_UNAVAILABLE},
    {ERROR_SCHEMA_READ_ONLY, CLASS_UNAVAILABLE},
    {ER_OPEN_AS_READONLY, CLASS_UNAVAILABLE},
    {ER_INNODB_READ_ONLY, CLASS_UNAVAILABLE},
    {ERROR_FORCED_RECOVERY, CLASS_UNAVAILABLE},
    {ER_INDEX_CORRUPT, CLASS_UNAVAILABLE},
    {ER_TABLE_CORRUPT, CLASS_UNAVAILABLE},
    /* sort_buffer_size limits one statement, so a retry fails again */
    {ER_OUT_OF_SORTMEMORY, CLASS_PERMANENT},
    {ER_CANT_CREATE_FILE, CLASS_UNAVAILABLE},
    {ER_CANT_OPEN_FILE, CLASS_UNAVAILABLE},
    {ER_CANT_CREATE_THREAD, CLASS_UNAVAILABLE},
    {ER_ERROR_ON_READ, CLASS_UNAVAILABLE},
    {ER_TEMP_FILE_WRITE_FAILURE, CLASS_UNAVAILABLE},
    {ER_LOCK_TABLE_FULL, CLASS_UNAVAILABLE},
    {ER_TOO_MANY_CONCURRENT_TRXS, CLASS_UNAVAILABLE},
    {ER_TRANS_CACHE_FULL, CLASS_UNAVAILABLE},
    {ER_STMT_CACHE_FULL, CLASS_UNAVAILABLE},
    {ER_BINLOG_LOGGING_IMPOSSIBLE, CLASS_UNAVAILABLE},
    {ER_MAX_PREPARED_STMT_COUNT_REACHED, CLASS_UNAVAILABLE},
    {ERROR_DISK_FULL, CLASS_UNAVAILABLE},
    {ER_ERROR_ON_WRITE, CLASS_UNAVAILABLE},
    {ER_RECORD_FILE_FULL, CLASS_UNAVAILABLE},
    {ER_GET_ERRNO, CLASS_UNAVAILABLE},
    {ER_ERROR_DURING_COMMIT, CLASS_UNAVAILABLE},
    {ER_CRASHED_ON_USAGE, CLASS_UNAVAILABLE},
    {ER_NOT_KEYFILE, CLASS_UNAVAILABLE},
    {CR_CONNECTION_ERROR, CLASS_UNAVAILABLE},
    {CR_CONN_HOST_ERROR, CLASS_UNAVAILABLE},
    {CR_UNKNOWN_HOST, CLASS_UNAVAILABLE},
    {ERROR_STATEMENT_TIMEOUT, CLASS_TIME},
    {ERROR_QUERY_TIMEOUT, CLASS_TIME},
    {ER_NET_PACKET_TOO_LARGE, CLASS_SIZE},
    {CR_NET_PACKET_TOO_LARGE, CLASS_SIZE},
};

static enum error_class class_of(unsigned code)
{
    for (size_t i = 0; i < sizeof(codes) / sizeof(codes[0]); i++)
        if (codes[i].code == code)
            return codes[i].error_class;
    return CLASS_PERMANENT;
}

static bool is_denied(unsigned code)
{
    return code == ER_DBACCESS_DENIED_ERROR ||
           code == ER_TABLEACCESS_DENIED_ERROR ||
           code == ER_COLUMNACCESS_DENIED_ERROR ||
           code == ER_PROCACCESS_DENIED_ERROR ||
           code == ER_SPECIFIC_ACCESS_DENIED_ERROR ||
           code == ER_NO_SUCH_USER; /* the definer of a trigger or view */
}

/* Parses "Duplicate entry '...' for key 'name'". The entry may contain any
 * text. */
static void name_constraint(const char *message, struct diag *diag)
{
    static const char before[] = "for key '";
    const char *name = NULL;

    for (const char *at = message; (at = strstr(at, before)) != NULL; at++)
        name = at + strlen(before);
    if (name != NULL && strchr(name, '.') != NULL) /* MySQL: 'table.name' */
        name = strchr(name, '.') + 1;
    if (name != NULL)
        text_clean((struct text){name, strcspn(name, "'")}, diag->constraint,
                   sizeof(diag->constraint));
}

static enum status unique(const char *message, struct diag *diag)
{
    (void)diag_set(diag, STATUS_UNIQUE, "%s", message);
    if (diag != NULL)
        name_constraint(message, diag);
    return STATUS_UNIQUE;
}

/* Rolls back the whole transaction, so that the statements before the failed
 * one cannot commit alone. */
static void roll_all_back(struct db_session *session)
{
    session->gone = session->in_transaction;
    /* The caller reads any outstanding answers and then rolls back, as after a
     * deadlock. */
    if (!session->in_transaction || session->unanswered > 0 ||
        session->fence_sent)
        return;
    session->round_trips++;
    mysql_limits_watch(session, false);
    if (mysql_query(session->handle, "ROLLBACK") != 0)
        session->broken = true;
    mysql_watch_disarm(session->watch);
}

static enum status lost(struct db_session *session, unsigned code,
                        const char *message, struct diag *diag)
{
    session->broken = true;
    if (mysql_watch_gave_up(session->watch))
        return diag_set(
            diag, STATUS_LOST,
            "the database does not answer and is not working on the request");
    return diag_set(diag, STATUS_LOST,
                    "the connection to the database is lost: %s (%u)", message,
                    code);
}

enum status mysql_fault_lost(struct db_session *session, struct diag *diag)
{
    return lost(session, mysql_errno(session->handle),
                mysql_error(session->handle), diag);
}

enum status mysql_fault(struct db_session *session, unsigned code,
                        const char *message, struct diag *diag)
{
    /* Copy the message, because a ROLLBACK clears it on the connection. */
    char copy[MYSQL_ERRMSG_SIZE];

    text_clean(text_of(message), copy, sizeof(copy));
    /* After a hang, an error such as a timeout is not the statement's fault. */
    if (mysql_watch_gave_up(session->watch))
        return lost(session, code, copy, diag);
    if (code == ER_QUERY_INTERRUPTED && mysql_watch_fired(session->watch))
        code = ERROR_QUERY_TIMEOUT;
    switch (class_of(code)) {
    case CLASS_UNIQUE:
        return unique(copy, diag);
    case CLASS_CONFLICT:
        session->gone = session->in_transaction;
        (void)diag_set(diag, STATUS_CONFLICT, "%s (%u)", copy, code);
        /* Galera reports its conflicts as deadlocks. */
        if (session->galera && diag != NULL)
            text_clean(TEXT_LITERAL(DB_CLUSTER_CONFLICT), diag->constraint,
                       sizeof(diag->constraint));
        return STATUS_CONFLICT;
    case CLASS_LOCK_WAIT:
        roll_all_back(session);
        (void)diag_set(diag, STATUS_CONFLICT, "%s (%u)", copy, code);
        if (code == ER_LOCK_WAIT_TIMEOUT && diag != NULL)
            text_clean(TEXT_LITERAL(DB_LOCK_TIMEOUT), diag->constraint,
                       sizeof(diag->constraint));
        return STATUS_CONFLICT;
    case CLASS_STALE:
        return diag_set(diag, STATUS_CONFLICT,
                        "a table was changed while its statement was in use: "
                        "%s (%u)",
                        copy, code);
    case CLASS_LOST:
        return lost(session, code, copy, diag);
    case CLASS_READ_ONLY:
        if (strstr(copy, "-mem-used") != NULL) /* max_session_mem_used */
            return lost(session, code, copy, diag);
        if (strstr(copy, "read-only") == NULL &&
            strstr(copy, "read_only") == NULL)
            break;
        /* The server is read-only. Reconnect, because after a failover another
         * server accepts writes. */
        session->broken = true;
        return diag_set(diag, STATUS_LOST, DRIVER_READ_ONLY ": %s (%u)", copy,
                        code);
    case CLASS_UNAVAILABLE:
        return diag_set(diag, STATUS_UNAVAILABLE, "%s (%u)", copy, code);
    case CLASS_TIME:
        return diag_set(diag, STATUS_FAILED,
                        "the statement ran past its time limit and was "
                        "interrupted");
    case CLASS_SIZE:
        return diag_set(diag, STATUS_PERMANENT,
                        "%s (%u; max_allowed_packet of the server is %" PRIu64
                        " bytes)",
                        copy, code, session->packet_max);
    case CLASS_PERMANENT:
        break;
    }
    (void)diag_set(diag, STATUS_PERMANENT, "%s (%u)", copy, code);
    if (diag != NULL)
        diag->malformed = code == ER_PARSE_ERROR || code == ER_NO_SUCH_TABLE ||
                          code == ER_BAD_FIELD_ERROR ||
                          code == ER_WRONG_VALUE_COUNT_ON_ROW;
    if (diag != NULL)
        diag->denied = is_denied(code);
    if (code == ER_NO_SUCH_TABLE) /* "Table 'schema.name' doesn't exist" */
        diag_name_quoted(diag, copy, '\'');
    return STATUS_PERMANENT;
}

enum status mysql_fault_handle(struct db_session *session, struct diag *diag)
{
    return mysql_fault(session, mysql_errno(session->handle),
                       mysql_error(session->handle), diag);
}

/* An error in the middle of a result is recorded only on the connection. */
enum status mysql_fault_statement(struct db_session *session, MYSQL_STMT *stmt,
                                  struct diag *diag)
{
    if (mysql_stmt_errno(stmt) == 0)
        return mysql_fault_handle(session, diag);
    return mysql_fault(session, mysql_stmt_errno(stmt), mysql_stmt_error(stmt),
                       diag);
}

enum status mysql_fault_size(const struct db_session *session, const char *what,
                             uint64_t size, struct diag *diag)
{
    return diag_set(
        diag, STATUS_PERMANENT,
        "%s has %" PRIu64 " bytes, and the server accepts at most %" PRIu64
        " (max_allowed_packet); shorten it or raise that server setting",
        what, size, session->packet_max);
}
