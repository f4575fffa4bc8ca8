#include "driver/db/postgres/postgres.h"

#include "driver/db/url.h"

#include <stdio.h>

/* The status for each SQLSTATE class or code. The first matching prefix wins,
 * so codes come before their class. */
static const struct {
    const char *prefix;
    enum status status;
} statuses[] = {
    {"23505", STATUS_UNIQUE},
    {"25006", STATUS_LOST}, /* read-only: no longer the primary */
    {"25P03", STATUS_LOST}, /* idle in transaction for too long */
    {"25P04", STATUS_LOST}, /* transaction_timeout */
    {"40003", STATUS_LOST}, /* completion unknown */
    {"40", STATUS_CONFLICT},
    {"55P03", STATUS_CONFLICT}, /* lock timeout */
    {"55006", STATUS_CONFLICT}, /* object in use */
    {"57014", STATUS_CONFLICT}, /* an operator cancelled it */
    {"57P01", STATUS_LOST},
    {"57P02", STATUS_LOST},
    {"57P03", STATUS_LOST},
    {"57P04", STATUS_LOST},
    {"57P05", STATUS_LOST},
    {"08", STATUS_LOST},
    {"53400", STATUS_PERMANENT}, /* a configured limit was exceeded */
    {"53", STATUS_UNAVAILABLE},  /* out of disk, memory or connections */
    {"58", STATUS_UNAVAILABLE},  /* I/O error on the server */
    {"72000", STATUS_CONFLICT},  /* old_snapshot_threshold */
    {"XX001", STATUS_UNAVAILABLE},
    {"XX002", STATUS_UNAVAILABLE},
};

static const char *field(const PGresult *result, int code)
{
    const char *value = PQresultErrorField(result, code);

    return value != NULL ? value : "";
}

bool postgres_error_is(const PGresult *result, const char *sqlstate)
{
    return strcmp(field(result, PG_DIAG_SQLSTATE), sqlstate) == 0;
}

static enum status status_of(const char *sqlstate)
{
    for (size_t i = 0; i < sizeof(statuses) / sizeof(statuses[0]); i++) {
        if (strncmp(sqlstate, statuses[i].prefix, strlen(statuses[i].prefix)) ==
            0)
            return statuses[i].status;
    }
    return STATUS_PERMANENT;
}

/* Messages are translated, but the names of the server's functions are not. */
static bool is_from(const PGresult *result, const char *function)
{
    return strcmp(field(result, PG_DIAG_SOURCE_FUNCTION), function) == 0;
}

/* Whether the server has run out of transaction ids, multixact ids or
 * notification queue space. These errors share SQLSTATE 54000 with values that
 * are too large. */
static bool is_exhausted(const PGresult *result)
{
    return is_from(result, "GetNewTransactionId") ||
           is_from(result, "GetNewMultiXactId") ||
           is_from(result, "PreCommit_Notify");
}

/* Whether a privilege is missing. A row security policy or a trigger can raise
 * the same SQLSTATE because of a row's values. */
static bool is_denied(const PGresult *result)
{
    return postgres_error_is(result, "42501") &&
           !is_from(result, "ExecWithCheckOptions") &&
           !is_from(result, "exec_stmt_raise");
}

/* Whether the server rejected a statement's parameters as a protocol violation,
 * which leaves the connection intact. A pooler uses the same SQLSTATE for a
 * lost server, but names no function. */
static bool has_bad_parameters(const PGresult *result)
{
    return postgres_error_is(result, "08P01") && !is_from(result, "") &&
           strcmp(field(result, PG_DIAG_SEVERITY_NONLOCALIZED), "ERROR") == 0;
}

static bool is_miscounted(const PGresult *result)
{
    return has_bad_parameters(result) && is_from(result, "exec_bind_message");
}

/* Takes the table's name from 'relation "name" does not exist'. No other field
 * has it, and some translations use guillemets, with or without spaces. */
static void name_missing(const PGresult *result, struct diag *diag)
{
    static const char *const quotes[] = {"\u00ab ", " \u00bb", "\u00ab",
                                         "\u00bb"};
    const char *at = field(result, PG_DIAG_MESSAGE_PRIMARY);
    struct buffer plain = BUFFER_EMPTY;

    while (*at != '\0') {
        size_t len = 0;

        for (size_t i = 0; len == 0 && i < sizeof(quotes) / sizeof(*quotes);
             i++)
            if (strncmp(at, quotes[i], strlen(quotes[i])) == 0)
                len = strlen(quotes[i]);
        buffer_append_char(&plain, len > 0 ? '"' : *at);
        at += len > 0 ? len : 1;
    }
    if (plain.len > 0)
        diag_name_quoted(diag, plain.data, '"');
    buffer_free(&plain);
}

static enum status read_only(const struct db_session *session,
                             struct diag *diag)
{
    if (session->origin == DB_SCRIPT_READ)
        return diag_set(
            diag, STATUS_PERMANENT,
            "a script's statement tried to write, but here it may only read");
    if (session->read_only ||
        (session->in_transaction && !session->writes && !session->in_flight))
        return diag_set(diag, STATUS_PERMANENT,
                        "the statement writes, but the %s was opened for "
                        "reading only",
                        session->read_only ? "database" : "transaction");
    return diag_set(diag, STATUS_LOST,
                    DRIVER_READ_ONLY
                    ": it is a replica, or "
                    "it was set to read-only; the host needs the primary");
}

/* Recognizes the error that a statement raises for a wrong row count. */
static bool wrong_count(const PGresult *result, struct diag *diag)
{
    const char *message = field(result, PG_DIAG_MESSAGE_PRIMARY);
    const char *prefix = strstr(message, PG_COUNT_PREFIX);

    if (!postgres_error_is(result, "22P02") || prefix == NULL)
        return false;
    prefix += strlen(PG_COUNT_PREFIX);
    (void)diag_set(diag, STATUS_CONFLICT, "%.*s",
                   (int)strcspn(prefix, PG_COUNT_END), prefix);
    return true;
}

static void add_part(struct buffer *out, const char *name, const char *value)
{
    if (value[0] != '\0')
        buffer_printf(out, "%s%s", name, value);
}

static void write_message(const PGresult *result, struct buffer *out)
{
    buffer_append_string(out, field(result, PG_DIAG_MESSAGE_PRIMARY));
    add_part(out, "; ", field(result, PG_DIAG_MESSAGE_DETAIL));
    add_part(out, "; hint: ", field(result, PG_DIAG_MESSAGE_HINT));
    if (strstr(out->data, field(result, PG_DIAG_TABLE_NAME)) == NULL)
        add_part(out, "; table ", field(result, PG_DIAG_TABLE_NAME));
    add_part(out, "; in ", field(result, PG_DIAG_CONTEXT));
    add_part(out, " (SQLSTATE ", field(result, PG_DIAG_SQLSTATE));
    if (field(result, PG_DIAG_SQLSTATE)[0] != '\0')
        buffer_append_char(out, ')');
}

static enum status report(const PGresult *result, enum status status,
                          struct diag *diag)
{
    struct buffer message = BUFFER_EMPTY;
    char clean[DIAG_MESSAGE_SIZE];

    write_message(result, &message);
    if (message.len == 0)
        buffer_append_string(&message, PQresultErrorMessage(result));
    text_clean(buffer_text(&message), clean, sizeof(clean));
    buffer_free(&message);
    return diag_set(diag, status, "%s", clean);
}

/* Suggests the missing GRANT for a read-only session, which can only lack read
 * access. Only the message names the object, so a translated one gets general
 * advice. */
static void add_grant(const struct db_session *session, const PGresult *result,
                      struct diag *diag)
{
    static const struct {
        const char *denied, *grant;
    } kinds[] = {
        {"permission denied for sequence ", "SELECT ON SEQUENCE"},
        {"permission denied for table ", "SELECT ON"},
        {"permission denied for view ", "SELECT ON"},
        {"permission denied for schema ", "USAGE ON SCHEMA"},
    };
    const char *message = field(result, PG_DIAG_MESSAGE_PRIMARY);

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        size_t len = strlen(kinds[i].denied);

        if (strncmp(message, kinds[i].denied, len) == 0) {
            (void)diag_append(diag, "; GRANT %s %s TO %s", kinds[i].grant,
                              message + len, PQuser(session->conn));
            return;
        }
    }
    if (is_from(result, "aclcheck_error"))
        (void)diag_append(
            diag,
            "; GRANT the role %s access to it: SELECT on a table "
            "or sequence, USAGE on a schema, or EXECUTE on a function",
            PQuser(session->conn));
}

/* libpq's own messages end with a line break. */
static enum status connection_message(const char *message, enum status status,
                                      const char *what, struct diag *diag)
{
    struct text text = text_of(message);
    struct buffer line = BUFFER_EMPTY;
    char clean[DIAG_MESSAGE_SIZE];

    /* Further lines are only libpq's guesses at the cause. */
    if (status == STATUS_LOST)
        text.len = strcspn(text.data, "\n");
    while (text.len > 0 &&
           (text.data[text.len - 1] == '\n' || text.data[text.len - 1] == ' '))
        text.len--;
    /* Join the lines of a message and its hint. */
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] == '\n')
            buffer_append_string(&line, "; ");
        else if (text.data[i] != '\t')
            buffer_append_char(&line, text.data[i]);
    text_clean(buffer_text(&line), clean, sizeof(clean));
    buffer_free(&line);
    return diag_set(diag, status, "%s: %s", what, clean);
}

static enum status lost(const char *message, struct diag *diag)
{
    return connection_message(message, STATUS_LOST,
                              "the connection to the database is lost", diag);
}

/* Reports a placeholder of driver/db/scratch_run.h as the missing table that it
 * is to the caller. */
static bool is_placeholder(const struct db_session *session,
                           const PGresult *result, struct diag *diag)
{
    struct diag named = {.status = STATUS_OK};

    if (!postgres_error_is(result, "42809") ||
        !(is_from(result, "table_open") ||
          is_from(result, "table_openrv_extended") ||
          is_from(result, "validate_relation_kind")) ||
        !postgres_scratch_hides(session) || diag == NULL)
        return false;
    name_missing(result, &named);
    diag_set(diag, STATUS_PERMANENT,
             "relation \"%s\" does not exist (SQLSTATE 42P01)",
             named.constraint);
    diag->malformed = true;
    name_missing(result, diag);
    return true;
}

enum status postgres_error(struct db_session *session, const PGresult *result,
                           struct diag *diag)
{
    const char *sqlstate = field(result, PG_DIAG_SQLSTATE);
    enum status status = status_of(sqlstate);

    if (sqlstate[0] == '\0') /* an error from libpq, not from the server */
        return lost(PQresultErrorMessage(result), diag);
    /* An exclusion constraint on bytes serves as a unique index. */
    if (strcmp(sqlstate, "23P01") == 0 &&
        strstr(field(result, PG_DIAG_MESSAGE_DETAIL), ")=(\\x") != NULL)
        status = STATUS_UNIQUE;
    if (is_exhausted(result))
        status = STATUS_UNAVAILABLE;
    if (has_bad_parameters(result))
        status = STATUS_PERMANENT;
    if (PQstatus(session->conn) == CONNECTION_BAD)
        status = STATUS_LOST;
    if (strcmp(sqlstate, "25006") == 0)
        return read_only(session, diag);
    if (strcmp(sqlstate, "57014") == 0 && session->cancelled)
        return diag_set(diag, STATUS_FAILED,
                        "the statement ran past its time limit and was "
                        "interrupted");
    if (is_placeholder(session, result, diag))
        return STATUS_PERMANENT;
    if (wrong_count(result, diag))
        return STATUS_CONFLICT;
    /* A table was altered after the statement was prepared. The retry prepares
     * it again. */
    if (strcmp(sqlstate, "0A000") == 0 &&
        is_from(result, "RevalidateCachedQuery"))
        status = STATUS_CONFLICT;
    if (strcmp(sqlstate, "26000") == 0 || strcmp(sqlstate, "42P05") == 0) {
        (void)report(result, STATUS_PERMANENT, diag);
        if (diag != NULL)
            diag->blame = BLAME_HOST;
        return diag_wrap(diag,
                         "a pooler between host and server mixes up prepared "
                         "statements: set prepare = false");
    }
    (void)report(result, status, diag);
    if (status == STATUS_UNIQUE && diag != NULL) {
        text_clean(text_of(field(result, PG_DIAG_CONSTRAINT_NAME)),
                   diag->constraint, sizeof(diag->constraint));
    }
    if (strcmp(sqlstate, "55P03") == 0 && diag != NULL)
        text_clean(TEXT_LITERAL(DB_LOCK_TIMEOUT), diag->constraint,
                   sizeof(diag->constraint));
    if (diag != NULL) {
        diag->denied = is_denied(result);
        diag->bad_value = strncmp(sqlstate, "22", 2) == 0;
    }
    if (session->read_only && strcmp(sqlstate, "42501") == 0)
        add_grant(session, result, diag);
    if (status == STATUS_PERMANENT && is_miscounted(result))
        (void)diag_append(diag, "; write ? for each parameter, not $1 or $2");
    /* Malformed means a syntax error, or an unknown table, column or conflict
     * target. In a script, an unknown function may depend on a value's type. */
    if (status == STATUS_PERMANENT && diag != NULL)
        diag->malformed = postgres_error_is(result, "42601") ||
                          postgres_error_is(result, "42P01") ||
                          postgres_error_is(result, "42703") ||
                          postgres_error_is(result, "42P10") ||
                          is_miscounted(result) ||
                          (postgres_error_is(result, "42883") &&
                           session->origin == DB_HOST);
    if (status == STATUS_PERMANENT && postgres_error_is(result, "42P01"))
        name_missing(result, diag);
    return status;
}

enum status postgres_error_conn(const PGconn *conn, enum status status,
                                const char *what, struct diag *diag)
{
    const char *message = PQerrorMessage(conn);

    return connection_message(message[0] != '\0' ? message : "no response",
                              status, what, diag);
}

enum status postgres_error_lost(struct db_session *session, struct diag *diag)
{
    return lost(PQerrorMessage(session->conn), diag);
}

/* libpq's error for connecting to a replica gives no advice, so this function
 * adds some. The text is libpq's own, which the host's C locale keeps in
 * English. */
enum status postgres_error_connect(struct db_session *session,
                                   struct diag *diag)
{
    const char *message = PQerrorMessage(session->conn);
    enum status status = connection_message(
        message, STATUS_UNAVAILABLE, "the database cannot be reached", diag);

    db_url_conceal(session->url, PG_PASSWORD_DELIMITERS, diag);
    /* The server never translates this internal message, and may give it no
     * SQLSTATE of its own. */
    if (strstr(message, "could not write init file") != NULL)
        (void)diag_append(diag, "; the server's disk is full or failing: free "
                                "some space and try again");
    if (strstr(message, "session is read-only") != NULL)
        (void)diag_wrap(diag,
                        "the server is a replica, or set to read-only, and "
                        "positions and checkpoints are read from the primary "
                        "only; name it in the URL, too");
    return status;
}
