#include "driver/db/postgres/postgres.h"

#include "base/clock.h"
#include "driver/db/url.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* A peer that disappears silently is noticed after about a minute. */
#define CONNECT_TIMEOUT  "10" /* seconds */
#define KEEPALIVE_IDLE   "30"
#define KEEPALIVE_STEP   "10"
#define KEEPALIVE_COUNT  "3"
#define TCP_USER_TIMEOUT "60000" /* milliseconds */

#define OLDEST_VERSION 140000 /* idle_session_timeout, string_to_table */

bool postgres_connect_accepts(const char *url)
{
    return strncmp(url, "postgresql://", 13) == 0 ||
           strncmp(url, "postgres://", 11) == 0;
}

/* --- connecting ---------------------------------------------------------- */

#define WORDS_MAX 16

struct words {
    const char *keys[WORDS_MAX];
    const char *values[WORDS_MAX];
    size_t count;
};

static void add(struct words *words, const char *key, const char *value)
{
    words->keys[words->count] = key;
    words->values[words->count++] = value;
}

const char *postgres_connect_option(const PQconninfoOption *options,
                                    const char *key)
{
    for (; options != NULL && options->keyword != NULL; options++)
        if (strcmp(options->keyword, key) == 0 && options->val != NULL)
            return options->val;
    return "";
}

/* Merges the URL, the service file and the environment. Only a connection
 * attempt does that, and the invalid sslmode ends it before any I/O. */
static PQconninfoOption *resolve(const char *url)
{
    const char *const keys[] = {"dbname", "password", "sslmode", NULL};
    const char *const values[] = {url, "-", "-", NULL};
    PGconn *conn = PQconnectStartParams(keys, values, 1);
    PQconninfoOption *options = PQconninfo(conn);

    PQfinish(conn);
    return options;
}

static bool has_several_hosts(const PQconninfoOption *options)
{
    return strchr(postgres_connect_option(options, "host"), ',') != NULL ||
           strchr(postgres_connect_option(options, "hostaddr"), ',') != NULL;
}

/* Whether the driver should ask libpq for a writable server. libpq reports
 * target_session_attrs as "any" even if it is unset. A service with one host
 * keeps its setting, because there is no other server to choose. */
static bool seeks_primary(const char *url, const PQconninfoOption *given)
{
    if (getenv("PGTARGETSESSIONATTRS") != NULL ||
        strcmp(postgres_connect_option(given, "target_session_attrs"), "any") !=
            0)
        return false;
    return (getenv("PGSERVICE") == NULL && strstr(url, "service=") == NULL) ||
           has_several_hosts(given);
}

/* Discards the server's notices. */
static void swallow(void *arg, const char *message)
{
    (void)arg;
    (void)message; /* such as "relation exists, skipping" */
}

/* Later connection parameters override earlier ones, and all of them override
 * the service file and the environment. */
/* The URL overrides the defaults that are listed before it, but not the
 * parameters listed after it. */
static void choose_words(const char *url, const struct postgres_hosts *hosts,
                         bool foreign, struct words *words)
{
    static const char *const defaults[][2] = {
        {"connect_timeout", CONNECT_TIMEOUT},
        {"keepalives_idle", KEEPALIVE_IDLE},
        {"keepalives_interval", KEEPALIVE_STEP},
        {"keepalives_count", KEEPALIVE_COUNT},
        {"tcp_user_timeout", TCP_USER_TIMEOUT},
    };
    PQconninfoOption *given = resolve(url);

    words->count = 0;
    add(words, "fallback_application_name", "moontide");
    for (size_t i = 0; i < sizeof(defaults) / sizeof(defaults[0]); i++)
        if (*postgres_connect_option(given, defaults[i][0]) == '\0')
            add(words, defaults[i][0], defaults[i][1]);
    /* The role that reads a source may be read-only by default. */
    if (seeks_primary(url, given) && (!foreign || has_several_hosts(given)))
        add(words, "target_session_attrs", foreign ? "primary" : "read-write");
    PQconninfoFree(given);
    add(words, "dbname", url);
    add(words, "client_encoding", "UTF8");
    if (hosts != NULL) {
        add(words, "host", hosts->host);
        add(words, "hostaddr", hosts->hostaddr);
        add(words, "port", hosts->port);
        if (hosts->any)
            add(words, "target_session_attrs", "any");
    }
    add(words, NULL, NULL);
}

static void dial(struct db_session *session)
{
    int64_t began = clock_monotonic(), took;
    PQconninfoOption *options;
    struct words words;

    choose_words(session->url, NULL, session->foreign, &words);
    session->conn = PQconnectdbParams(words.keys, words.values, 1);
    took = clock_monotonic() - began;
    /* With several hosts, the connection time may include other hosts'
     * timeouts, so cap it. */
    options = PQconninfo(session->conn);
    if (has_several_hosts(options) && took > CLOCK_SECOND / 2)
        took = CLOCK_SECOND / 2;
    PQconninfoFree(options);
    session->probe_timeout = driver_probe_timeout(took);
    session->server_identity[0] = '\0';
}

bool postgres_connect_ping(const char *url, const struct postgres_hosts *hosts)
{
    struct words words;

    choose_words(url, hosts, false, &words);
    return PQpingParams(words.keys, words.values, 1) != PQPING_NO_RESPONSE;
}

PGconn *postgres_connect_start(const char *url,
                               const struct postgres_hosts *hosts)
{
    struct words words;
    PGconn *conn;

    choose_words(url, hosts, false, &words);
    conn = PQconnectStartParams(words.keys, words.values, 1);
    (void)PQsetNoticeProcessor(conn, swallow, NULL);
    return conn;
}

static enum status parse_url(const char *url, struct diag *diag)
{
    char *error = NULL;
    PQconninfoOption *parsed = PQconninfoParse(url, &error);
    enum status status = STATUS_OK;

    if (parsed == NULL) {
        struct text text = text_of(error != NULL ? error : "out of memory");
        char clean[512];

        while (text.len > 0 && text.data[text.len - 1] == '\n')
            text.len--;
        text_clean(text, clean, sizeof(clean));
        status = diag_set(diag, STATUS_CONFIG,
                          "the database URL is invalid: %s", clean);
    }
    PQconninfoFree(parsed);
    PQfreemem(error);
    return status;
}

/* libpq quotes the URL in its errors, so the error reported is that of the
 * masked URL. If that URL is valid, the mistake is in a password. */
enum status postgres_connect_check(const char *url, struct diag *diag)
{
    struct buffer masked = BUFFER_EMPTY;

    if (parse_url(url, NULL) == STATUS_OK)
        return STATUS_OK;
    db_url_mask(url, &masked);
    if (parse_url(masked.data, diag) == STATUS_OK)
        (void)diag_set(diag, STATUS_CONFIG,
                       "the database URL is invalid; " DB_URL_ENCODING);
    buffer_free(&masked);
    return STATUS_CONFIG;
}

/* --- the server ---------------------------------------------------------- */

#define IS_READ_ONLY "current_setting('default_transaction_read_only')::boolean"

#define ABOUT_SERVER                                                           \
    "SELECT pg_is_in_recovery(),"                                              \
    " CASE WHEN current_schema() IS NULL OR current_schema() <> substring("    \
    "current_setting('search_path') FROM '^(moontide_scratch_[0-9a-f]+),')"    \
    " THEN current_setting('search_path') END, current_user::text,"            \
    " pg_backend_pid()::text, " PG_SERVER_IDENTITY ", " IS_READ_ONLY

/* Refuses a replica, whose data (such as checkpoints) may be stale. Also
 * refuses a session without a current schema, where every statement would fail
 * with an unhelpful error. A dropped scratch schema has no substitute. */
static enum status judge_server(const struct db_session *session,
                                const PGresult *about, struct diag *diag)
{
    if (PQgetvalue(about, 0, 0)[0] != 0)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "server %s is in recovery (a replica): positions and "
                        "checkpoints are read from the primary only; name it "
                        "in the URL, or several hosts with "
                        "target_session_attrs=read-write",
                        PQhost(session->conn));
    if (!session->read_only && PQgetvalue(about, 0, 5)[0] != 0)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "server %s is not accepting writes: "
                        "default_transaction_read_only is on%s",
                        PQhost(session->conn),
                        session->pooled
                            ? "; if another client has left that setting in "
                              "the pool, run the pooler's RECONNECT"
                            : "");
    if (PQgetisnull(about, 0, 1) == 0)
        return diag_set(
            diag, STATUS_UNAVAILABLE,
            "the search_path of database '%s' is %s, and none of these schemas "
            "is available to role '%s': create one with CREATE SCHEMA, let the "
            "role use it with GRANT USAGE ON SCHEMA, or name another one in "
            "the URL (options=-csearch_path%%3DNAME) or by ALTER ROLE",
            PQdb(session->conn), PQgetvalue(about, 0, 1),
            PQgetvalue(about, 0, 2));
    return STATUS_OK;
}

/* A pooler makes up the process id of its greeting, because cancel requests go
 * to the pooler. A plain proxy passes the server's own. */
static enum status learn_server(struct db_session *session, struct diag *diag)
{
    PGresult *about;
    enum status status = postgres_statement_ask(session, ABOUT_SERVER, NULL, 0,
                                                &about, diag);

    if (status == STATUS_OK && PQntuples(about) == 1) {
        session->server_pid = (int)strtol(PQgetvalue(about, 0, 3), NULL, 10);
        session->pooled = session->server_pid != PQbackendPID(session->conn);
        (void)snprintf(session->server_identity,
                       sizeof(session->server_identity), "%s",
                       PQgetvalue(about, 0, 4));
        status = session->foreign ? STATUS_OK
                                  : judge_server(session, about, diag);
    }
    PQclear(about);
    return status == STATUS_OK ? postgres_settings_apply(session, diag)
                               : status;
}

static enum status set_up(struct db_session *session, struct diag *diag)
{
    int version = PQserverVersion(session->conn);
    enum status status;

    if (version != 0 && version < OLDEST_VERSION)
        return diag_set(diag, STATUS_PERMANENT,
                        "the server is PostgreSQL %.64s; PostgreSQL 14 or "
                        "later is required",
                        PQparameterStatus(session->conn, "server_version"));
    session->pooled = session->altered = false;
    postgres_settings_reset(session);
    status = learn_server(session, diag);
    if (status == STATUS_PERMANENT && postgres_settings_drop_refused(session))
        status = learn_server(session, diag);
    return status;
}

enum status postgres_connect_open(struct db_session *session, struct diag *diag)
{
    enum status status = postgres_connect_check(session->url, diag);

    if (status != STATUS_OK)
        return status;
    dial(session);
    if (PQstatus(session->conn) != CONNECTION_OK) {
        status = postgres_error_connect(session, diag);
        postgres_connect_close(session);
        return status;
    }
    session->server_pid = PQbackendPID(session->conn);
    (void)PQsetNoticeProcessor(session->conn, swallow, NULL);
    if (PQsetnonblocking(session->conn, 1) != 0 ||
        PQenterPipelineMode(session->conn) == 0) {
        status = postgres_error_connect(session, diag);
        postgres_connect_close(session);
        return status;
    }
    status = set_up(session, diag);
    if (status == STATUS_OK)
        return STATUS_OK;
    postgres_connect_close(session);
    /* No work was in progress, so this is UNAVAILABLE rather than LOST. */
    if (status == STATUS_LOST && diag != NULL)
        diag->status = STATUS_UNAVAILABLE;
    return status == STATUS_LOST ? STATUS_UNAVAILABLE : status;
}

enum status postgres_connect_writable(struct db_session *session,
                                      struct diag *diag)
{
    PGresult *found;
    enum status status = postgres_statement_ask(
        session,
        "SELECT " IS_READ_ONLY " OR pg_is_in_recovery(),"
        " EXISTS (SELECT FROM pg_catalog.pg_stat_activity"
        " WHERE wait_event = 'SyncRep'"
        " AND query_start < now() - interval '5 seconds')",
        NULL, 0, &found, diag);

    if (status != STATUS_OK)
        return status;
    if (PQgetvalue(found, 0, 0)[0] != 0)
        status = diag_set(diag, STATUS_LOST, DRIVER_READ_ONLY);
    else if (PQgetvalue(found, 0, 1)[0] != 0)
        status = diag_set(diag, STATUS_UNAVAILABLE,
                          "commits are waiting for a synchronous replica");
    PQclear(found);
    return status;
}

void postgres_connect_close(struct db_session *session)
{
    if (session->rolls_back && PQsocket(session->conn) >= 0 &&
        postgres_probe_poll(PQsocket(session->conn), POLLIN,
                            clock_monotonic() + DRIVER_CLOSE_US) > 0)
        (void)PQconsumeInput(session->conn);
    session->rolls_back = session->timeout_unset = false;
    if (session->conn != NULL)
        PQfinish(session->conn);
    session->conn = NULL;
    session->begin_pending = false;
    session->in_flight = false;
    session->streaming = false;
    session->nsteps = 0;
    postgres_cache_forget_server(session);
    postgres_ahead_clear(session);
    postgres_columns_forget(session);
}
