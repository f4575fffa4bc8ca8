#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"

#include <errmsg.h>
#include <inttypes.h>
#include <mysql/plugin_auth.h>
#include <stdio.h>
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

/* Delay before the watch interrupts an overdue statement. The server's own
 * SELECT time limit should act first, because it needs no second connection. */
#define WATCH_GRACE_US 50000
/* Idle time after which a connection is pinged before use. It is below the
 * shortest wait_timeout and above the default poll interval. */
#define PING_AFTER_US 750000

/* --- reaching the server -------------------------------------------------- */

static void set_timeout(MYSQL *handle, enum mysql_option option,
                        unsigned seconds)
{
    (void)mysql_options(handle, option, &seconds);
}

static bool requires_tls(const struct mysql_url *url)
{
    return url->tls != MYSQL_TLS_DISABLED && url->tls != MYSQL_TLS_PREFERRED;
}

/* Fails the login if the server has no TLS. Otherwise sends an empty reply,
 * after which the server asks for the account's own authentication plugin. */
static int log_in_over_tls(MYSQL_PLUGIN_VIO *vio, MYSQL *handle)
{
    if ((handle->server_capabilities & CLIENT_SSL) == 0)
        return CR_ERROR;
    return vio->write_packet(vio, NULL, 0) == 0 ? CR_OK : CR_ERROR;
}

/* If TLS was requested but not offered, the library's caching_sha2_password
 * would send the password in clear text, which the server also rejects. */
static int log_in_either_way(MYSQL_PLUGIN_VIO *vio, MYSQL *handle)
{
    if (vio->write_packet(vio, NULL, 0) != 0)
        return CR_ERROR;
    if (mysql_get_ssl_cipher(handle) == NULL)
        handle->options.use_ssl = 0;
    return CR_OK;
}

/* The library falls back to plain text unless it verifies the host name. An
 * authentication plugin is its only hook before the login is sent. */
static void guard_login(MYSQL *handle, bool required)
{
    /* Debian's <mysql/client_plugin.h> includes a header that is missing. */
    enum { AUTHENTICATION = 2, INTERFACE_VERSION = 0x0100 };
    static const struct {
        struct st_mysql_client_plugin header;
        int (*authenticate)(MYSQL_PLUGIN_VIO *vio, MYSQL *handle);
    } plugins[] = {
        {{.type = AUTHENTICATION,
          .interface_version = INTERFACE_VERSION,
          .name = "moontide_any"},
         log_in_either_way},
        {{.type = AUTHENTICATION,
          .interface_version = INTERFACE_VERSION,
          .name = "moontide_tls"},
         log_in_over_tls},
    };
    MYSQL *scratch = mysql_init(NULL); /* absorbs the "already loaded" error */

    if (scratch != NULL)
        (void)mysql_client_register_plugin(
            scratch, (struct st_mysql_client_plugin *)&plugins[required]);
    mysql_close(scratch);
    (void)mysql_options(handle, MYSQL_DEFAULT_AUTH,
                        plugins[required].header.name);
}

static void set_tls(MYSQL *handle, const struct mysql_url *url)
{
    my_bool enforce = 1;
    my_bool verify = url->tls == MYSQL_TLS_VERIFY_IDENTITY;

    (void)mysql_ssl_set(handle, url->ssl_key, url->ssl_cert, url->ssl_ca, NULL,
                        NULL);
    (void)mysql_options(handle, MYSQL_OPT_SSL_ENFORCE, &enforce);
    (void)mysql_options(handle, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &verify);
    if (requires_tls(url) && !verify)
        guard_login(handle, true);
}

static void set_options(const struct db_session *session, bool tls)
{
    const struct mysql_url *url = &session->url;
    MYSQL *handle = session->handle;
    /* A probe's connection has no watch, so it needs a short timeout. */
    unsigned answer = session->is_probe ? url->connect_timeout
                                        : MYSQL_ANSWER_SECONDS;
    my_bool off = 0;
    unsigned no = 0;
    unsigned protocol = url->host != NULL ? MYSQL_PROTOCOL_TCP
                                          : MYSQL_PROTOCOL_SOCKET;

    set_timeout(handle, MYSQL_OPT_CONNECT_TIMEOUT, url->connect_timeout);
    set_timeout(handle, MYSQL_OPT_READ_TIMEOUT, answer);
    set_timeout(handle, MYSQL_OPT_WRITE_TIMEOUT, answer);
    (void)mysql_options(handle, MYSQL_OPT_RECONNECT, &off);
    (void)mysql_options(handle, MYSQL_OPT_LOCAL_INFILE, &no);
    (void)mysql_options(handle, MYSQL_OPT_PROTOCOL, &protocol);
    (void)mysql_options(handle, MYSQL_SET_CHARSET_NAME, "utf8mb4");
    (void)mysql_optionsv(handle, MYSQL_OPT_CONNECT_ATTR_RESET, NULL);
    (void)mysql_optionsv(handle, MYSQL_OPT_CONNECT_ATTR_ADD, "program_name",
                         "moontide");
    if (tls)
        set_tls(handle, url);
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

/* On failure, the error is in session->handle, which may be NULL. */
static bool connect_once(struct db_session *session, bool tls, bool guarded)
{
    const struct mysql_url *url = &session->url;

    session->handle = mysql_init(NULL);
    if (session->handle == NULL)
        return false;
    set_options(session, tls);
    if (guarded)
        guard_login(session->handle, false);
    return mysql_real_connect(session->handle, url->host, url->user,
                              url->password, url->database, url->port,
                              url->socket, CLIENT_FOUND_ROWS) != NULL;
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
    bool preferred = url->tls == MYSQL_TLS_PREFERRED;
    /* A Unix socket needs no TLS. */
    bool tls = preferred ? url->host != NULL : url->tls != MYSQL_TLS_DISABLED;
    bool guarded = tls && preferred && url->password != NULL;
    bool connected = connect_once(session, tls, guarded);

    /* A proxy for MariaDB may refuse the plugin of guard_login, which it does
     * not know. Retry without the plugin. */
    if (!connected && guarded && session->handle != NULL &&
        (session->handle->server_capabilities & CLIENT_MYSQL) == 0 &&
        session->handle->server_capabilities != 0) {
        mysql_close(session->handle);
        connected = connect_once(session, true, false);
    }
    if (!connected && session->handle != NULL && tls && preferred &&
        url->ssl_ca == NULL &&
        mysql_errno(session->handle) == CR_SSL_CONNECTION_ERROR) {
        mysql_close(session->handle);
        connected = connect_once(session, false, false);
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

MYSQL *mysql_connect_plain(const struct mysql_url *url)
{
    struct db_session session = {.url = *url, .is_probe = true};
    struct diag unseen;

    if (reach(&session, &unseen) == STATUS_OK)
        return session.handle;
    mysql_close(session.handle);
    return NULL;
}

/* --- the session ---------------------------------------------------------- */

static enum status check_server(struct db_session *session, struct diag *diag)
{
    const char *version = mysql_get_server_info(session->handle);
    const struct mysql_server *server = mysql_server_of(version);

    if (mysql_get_server_version(session->handle) < server->oldest)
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

/* Returns the busy timeout rounded up to whole seconds, the server's
 * resolution. Only MariaDB accepts 0. */
static int64_t lock_seconds(const struct db_session *session)
{
    int64_t seconds = (session->busy_timeout + CLOCK_SECOND - 1) / CLOCK_SECOND;

    if (session->busy_timeout == DB_LEAST_BUSY_US &&
        session->server->has_timeouts)
        return 0;
    return seconds > 0 ? seconds : 1;
}

static int64_t silence_seconds(const struct db_session *session)
{
    if (session->silence == 0)
        return MYSQL_SILENCE_SECONDS;
    return (session->silence + CLOCK_SECOND - 1) / CLOCK_SECOND;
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
    int64_t silence = silence_seconds(session);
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
                  lock_seconds(session), lock_seconds(session));
    if (session->server->has_timeouts)
        buffer_printf(text,
                      ", sql_mode = '" SQL_MODE ",SIMULTANEOUS_ASSIGNMENT',"
                      " max_recursive_iterations = 4294967295,"
                      " max_statement_time = %d,"
                      " idle_transaction_timeout = %" PRId64 ","
                      " idle_write_transaction_timeout = %" PRId64 ","
                      " idle_readonly_transaction_timeout = %" PRId64,
                      MYSQL_STATEMENT_SECONDS, silence, silence, silence);
    else
        buffer_printf(text,
                      ", sql_mode = '" SQL_MODE "',"
                      " cte_max_recursion_depth = 4294967295,"
                      " max_execution_time = %d, wait_timeout = %" PRId64,
                      MYSQL_STATEMENT_SECONDS * 1000, silence);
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

static enum status start_watch(struct db_session *session, int64_t connect_us,
                               struct diag *diag)
{
    struct mysql_watched watched = {
        .url = &session->url,
        .socket = mysql_get_socket(session->handle),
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
    session->gone = false;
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
        status = run_settings(session, diag);
    if (status == STATUS_OK) /* the server's default limits would refuse it */
        status = find_cluster(session, diag);
    if (status == STATUS_OK)
        status = check_settings(session, diag);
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
    mysql_connect_watch(session, false);
    alive = alive && mysql_ping(session->handle) == 0;
    mysql_watch_disarm(session->watch);
    if (alive)
        return;
    mysql_connect_close(session);
    /* The caller must learn of a failover, which outdates its memory. */
    session->broken = mysql_connect_open(session, &unseen) != STATUS_OK ||
                      session->server_id != server_id;
}

/* --- the time limit of scripts -------------------------------------------- */

/* The time left until the deadline shrinks with each statement. Updating the
 * server's limit each time would double the round trips, so a limit that is up
 * to a quarter too long is kept. */
static bool limit_fits(int64_t limit, int64_t left)
{
    return limit >= left && limit <= left + left / 4 + 10000;
}

static int64_t limit_or_default(int64_t limit)
{
    return limit != 0 ? limit : MYSQL_STATEMENT_SECONDS * CLOCK_SECOND;
}

void mysql_connect_watch(struct db_session *session, bool limited)
{
    int64_t now = clock_monotonic();
    int64_t silence = silence_seconds(session) * CLOCK_SECOND;
    struct mysql_wait wait = {.probe_interval_us = driver_probe_interval(
                                  session->deadline, silence, now),
                              .deadline = session->deadline,
                              .overdue_at = session->deadline != 0
                                                ? session->deadline
                                                : now + silence,
                              .interrupt_at = MYSQL_WATCH_NEVER};

    if (session->deadline != 0)
        wait.abandoned = session->abandoned;
    if (limited && !session->server->has_timeouts)
        wait.interrupt_at = now + limit_or_default(session->time_limit) +
                            WATCH_GRACE_US;
    session->active_at = now;
    mysql_watch_arm(session->watch, &wait, now);
}

static bool limits_host(enum db_wait wait)
{
    return wait == DB_WAIT_BRIEF || wait == DB_WAIT_SHORT;
}

static bool is_short(enum db_wait wait)
{
    return wait == DB_WAIT_SHORT || wait == DB_WAIT_NONE;
}

/* The host's statements keep the usual lock wait. Without any wait, they would
 * fail on the host's own frequently locked rows. */
static enum db_wait wait_of(const struct db_session *session,
                            enum db_origin origin)
{
    return origin == DB_HOST && !limits_host(session->script_wait) &&
                   session->script_wait != DB_WAIT_NONE
               ? DB_WAIT_USUAL
               : session->script_wait;
}

/* The reads between two short transactions take no locks, and keep the
 * setting. */
bool mysql_connect_changes_wait(const struct db_session *session,
                                enum db_origin origin)
{
    return wait_of(session, origin) != session->server_wait &&
           (!is_short(session->server_wait) || session->in_transaction);
}

/* InnoDB reports a deadlock as soon as a wait begins, so DB_WAIT_YIELD must not
 * wait at all. Only MariaDB supports that; MySQL waits for at least a
 * second. */
static void set_lock_wait(struct db_session *session, enum db_wait wait,
                          struct buffer *text)
{
    int64_t usual = lock_seconds(session);
    int64_t seconds = limits_host(wait) || !session->server->has_timeouts;

    buffer_printf(text,
                  "SET SESSION innodb_lock_wait_timeout = %" PRId64
                  ", lock_wait_timeout = %" PRId64,
                  wait == DB_WAIT_USUAL ? usual : seconds,
                  is_short(wait) ? 1 : usual);
    session->server_wait = wait;
}

enum status mysql_connect_busy_timeout(struct db_session *session,
                                       int64_t timeout, struct diag *diag)
{
    if (timeout == session->busy_timeout && !is_short(session->server_wait))
        return STATUS_OK;
    session->busy_timeout = timeout;
    buffer_clear(&session->text);
    set_lock_wait(session, DB_WAIT_USUAL, &session->text);
    return mysql_owed_send(session, session->text.data, diag);
}

static void set_time_limit(struct db_session *session, int64_t limit,
                           struct buffer *text)
{
    buffer_append_string(text, text->len > 0 ? ", " : "SET SESSION ");
    if (session->server->has_timeouts)
        buffer_printf(text, "max_statement_time = %" PRId64 ".%06" PRId64,
                      limit_or_default(limit) / CLOCK_SECOND,
                      limit % CLOCK_SECOND);
    else
        buffer_printf(text, "max_execution_time = %" PRId64,
                      (limit_or_default(limit) + 999) / 1000);
    session->time_limit = limit;
}

enum status mysql_connect_limits(struct db_session *session,
                                 enum db_origin origin, struct buffer *text,
                                 struct diag *diag)
{
    int64_t limit = 0;

    if (origin != DB_HOST && session->deadline != 0) {
        limit = session->deadline - clock_monotonic();
        if (limit <= 0)
            return diag_set(
                diag, STATUS_FAILED,
                "the time limit expired before the statement began");
        limit = session->time_limit != 0 &&
                        limit_fits(session->time_limit, limit)
                    ? session->time_limit
                    : limit + limit / 8;
    }
    if (mysql_connect_changes_wait(session, origin))
        set_lock_wait(session, wait_of(session, origin), text);
    if (limit != session->time_limit)
        set_time_limit(session, limit, text);
    return STATUS_OK;
}
