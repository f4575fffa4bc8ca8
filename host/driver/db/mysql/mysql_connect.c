#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"

#include <errmsg.h>
#include <inttypes.h>
#include <mysqld_error.h>
#include <stdio.h>

/* Idle time after which a connection is pinged before use. It is below the
 * shortest wait_timeout and above the default poll interval. */
#define PING_AFTER_US 750000

/* --- reaching the server -------------------------------------------------- */

static bool requires_tls(const struct mysql_url *url)
{
    return url->tls != MYSQL_TLS_DISABLED && url->tls != MYSQL_TLS_PREFERRED;
}

static enum status unreachable(struct db_session *session, struct diag *diag)
{
    const struct mysql_url *url = &session->url;
    const char *at = url->host != NULL     ? url->host
                     : url->socket != NULL ? url->socket
                                           : "its socket";

    /* Any failure to connect is UNAVAILABLE. */
    (void)mysql_fault_handle(session, diag);
    if (diag != NULL)
        diag->status = STATUS_UNAVAILABLE;
    (void)diag_wrap(diag, "database \"%s\" at %s", url->database, at);
    return STATUS_UNAVAILABLE;
}

static bool lacks_tls(MYSQL *handle, bool connected)
{
    if (connected)
        return mysql_get_ssl_cipher(handle) == NULL;
    return handle->server_capabilities != 0 &&
           (handle->server_capabilities & CLIENT_SSL) == 0;
}

static enum status reach(struct db_session *session, struct diag *diag)
{
    const struct mysql_url *url = &session->url;
    const bool preferred = url->tls == MYSQL_TLS_PREFERRED;
    struct mysql_login login = {
        .url = url,
        /* A Unix socket needs no TLS. */
        .tls = preferred && url->host == NULL ? MYSQL_TLS_DISABLED : url->tls,
        /* A probe's connection has no watch, so it needs a timeout. */
        .answer_seconds = session->is_probe ? url->connect_timeout : 0};
    bool connected = mysql_client.connect(&login, &session->handle);

    /* With ssl_ca, a failed handshake may mean a wrong certificate. */
    if (!connected && session->handle != NULL &&
        login.tls == MYSQL_TLS_PREFERRED &&
        mysql_errno(session->handle) == CR_SSL_CONNECTION_ERROR &&
        (url->ssl_ca == NULL || lacks_tls(session->handle, false))) {
        mysql_close(session->handle);
        login.tls = MYSQL_TLS_DISABLED;
        connected = mysql_client.connect(&login, &session->handle);
    }
    if (session->handle == NULL)
        return diag_set(diag, STATUS_UNAVAILABLE, "out of memory");
    if (requires_tls(url) && lacks_tls(session->handle, connected))
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "database \"%s\": ssl-mode requires TLS, but the "
                        "server does not offer it; enable TLS on the server",
                        url->database);
    return connected ? STATUS_OK : unreachable(session, diag);
}

/* A proxy without its server refuses logins too, but with other errors. */
static bool is_refusal(MYSQL *handle)
{
    const unsigned code = mysql_errno(handle);

    /* Before TLS, Connector/C wraps the error in one of its own. */
    return code == ER_CON_COUNT_ERROR || code == ER_TOO_MANY_USER_CONNECTIONS ||
           code == ER_USER_LIMIT_REACHED || code == ER_ACCESS_DENIED_ERROR ||
           (code == CR_CONNECTION_ERROR &&
            strstr(mysql_error(handle), " 1040 - ") != NULL);
}

MYSQL *mysql_connect_plain(const struct mysql_url *url, bool *refused)
{
    struct db_session session = {.url = *url, .is_probe = true};
    struct diag unseen;

    *refused = false;
    if (reach(&session, &unseen) == STATUS_OK)
        return session.handle;
    *refused = session.handle != NULL && is_refusal(session.handle);
    mysql_close(session.handle);
    return NULL;
}

/* --- the session ---------------------------------------------------------- */

static enum status check_server(struct db_session *session, struct diag *diag)
{
    const char *version = mysql_get_server_info(session->handle);
    const struct mysql_server *server = mysql_server_of(version);

    if (mysql_server_number(version) < server->oldest)
        return diag_set(diag, STATUS_PERMANENT,
                        "the server is %.64s; use MariaDB 10.6 or later, or "
                        "MySQL 8.4 or later",
                        version);
    if (session->server != NULL && session->server != server)
        return diag_set(diag, STATUS_PERMANENT,
                        "the server is now %.64s, which has another SQL "
                        "dialect; restart the host",
                        version);
    session->server = server;
    return STATUS_OK;
}

static enum status start_watch(struct db_session *session, int64_t connect_us,
                               struct diag *diag)
{
    struct mysql_watched watched = {
        .url = &session->url,
        .id = mysql_thread_id(session->handle),
        .socket = mysql_client.socket(session->handle),
        .probe_timeout_us = driver_probe_timeout(connect_us)};
    char text[96];
    enum status status;

    (void)snprintf(watched.lock, sizeof(watched.lock),
                   "moontide-session:%lx:%" PRIx64,
                   mysql_thread_id(session->handle), (uint64_t)clock_now(NULL));
    (void)snprintf(text, sizeof(text), "DO GET_LOCK('%s', 0)", watched.lock);
    /* The watch opens first, because the server may hang in this statement. */
    status = mysql_watch_open(&watched, &session->watch, diag);
    if (status == STATUS_OK)
        status = mysql_statement_run(session, text, diag);
    /* Galera may refuse named locks. The lock is only needed to interrupt
     * statements, and a server with its own timeouts interrupts them itself. */
    if (status != STATUS_PERMANENT || !session->server->has_timeouts)
        return status;
    mysql_watch_close(session->watch);
    session->watch = NULL;
    watched.lock[0] = '\0';
    return mysql_watch_open(&watched, &session->watch, diag);
}

enum status mysql_connect_open(struct db_session *session, struct diag *diag)
{
    int64_t began = clock_monotonic();
    enum status status;

    session->broken = false;
    session->gone = session->altered = false;
    session->in_transaction = false;
    session->schema = session->guarded = session->fence_sent = false;
    session->touched = false;
    session->time_limit = 0;
    session->server_wait = DB_WAIT_USUAL;
    status = reach(session, diag);
    if (status == STATUS_OK)
        status = check_server(session, diag);
    if (status == STATUS_OK)
        status = start_watch(session, clock_monotonic() - began, diag);
    if (status == STATUS_OK)
        status = mysql_settings_apply(session, diag);
    if (status == STATUS_OK && !session->read_only)
        status = mysql_fence_open(session, diag);
    session->touched = false;
    if (status != STATUS_OK)
        mysql_connect_close(session);
    return status;
}

void mysql_connect_close(struct db_session *session)
{
    mysql_rows_end_all(session); /* may wait for rows, so it needs the watch */
    mysql_owed_close(session);
    mysql_cache_clear(session);
    mysql_watch_close(session->watch);
    session->watch = NULL;
    if (session->handle != NULL)
        mysql_close(session->handle);
    session->handle = NULL;
    session->broken = true;
}

/* MySQL's wait_timeout also closes a connection that is idle between
 * transactions. Reconnecting is cheaper than switching the timeout on and off,
 * which would add two statements to each transaction. */
void mysql_connect_revive(struct db_session *session)
{
    const uint64_t server_id = session->server_id;
    struct diag unseen;
    bool alive;

    if (session->broken || session->server->has_timeouts ||
        session->in_transaction || session->touched || session->open != NULL ||
        clock_monotonic() - session->active_at < PING_AFTER_US)
        return;
    session->round_trips++;
    alive = mysql_owed_read(session, &unseen) == STATUS_OK;
    mysql_limits_watch(session, false);
    alive = alive && mysql_ping(session->handle) == 0;
    mysql_watch_disarm(session->watch);
    if (alive)
        return;
    mysql_connect_close(session);
    /* The caller must learn of a failover, which outdates its memory. */
    session->broken = mysql_connect_open(session, &unseen) != STATUS_OK ||
                      session->server_id != server_id;
}

enum status mysql_connect_check(struct db_session *session, struct diag *diag)
{
    mysql_connect_revive(session);
    if (!session->broken)
        return STATUS_OK;
    return diag_set(diag, STATUS_LOST,
                    "the connection to the database is lost");
}
