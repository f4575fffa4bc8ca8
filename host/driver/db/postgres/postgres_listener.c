/* A connection used only for LISTEN. It is set up asynchronously, step by step,
 * because its owner must not block. */
#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/listener_kind.h"
#include "driver/db/postgres/postgres.h"
#include "driver/db/url.h"

#include <poll.h>
#include <stdio.h>

/* Connection timeout per host. libpq applies connect_timeout only to blocking
 * connections. */
#define HOST_TIMEOUT_US (2 * CLOCK_SECOND)

/* LISTEN is repeated to notice a server that hangs or was demoted. */
#define CHECK_INTERVAL_US (10 * CLOCK_SECOND)

enum step {
    STEP_CONNECT,
    STEP_SET,    /* keep the idle session from timing out */
    STEP_ASK,    /* query the channel's name */
    STEP_LISTEN, /* send LISTEN */
    STEP_HEAR,
    STEP_CHECK, /* listening; awaits the answer to a repeated LISTEN */
};

struct postgres_ear {
    struct listener base;
    PGconn *conn;
    enum step step;
    /* In STEP_CONNECT: the event to wait for. */
    PostgresPollingStatusType wants;
    bool unsent;    /* libpq has unsent bytes */
    char *question; /* the query for the channel's name */
    char *channel;
    char *url;
    int64_t due_at;     /* time to try the next host or repeat LISTEN */
    int64_t timeouts;   /* connection attempts that timed out so far */
    bool was_read_only; /* the server was read-only when it connected */
};

static void close_ear(struct listener *listener)
{
    struct postgres_ear *ear = (struct postgres_ear *)listener;

    PQfinish(ear->conn);
    mem_free(ear->question);
    mem_free(ear->channel);
    mem_free(ear->url);
    mem_free(ear);
}

static enum status lost(const struct postgres_ear *ear, struct diag *diag)
{
    enum status status = postgres_error_conn(
        ear->conn, ear->step == STEP_CONNECT ? STATUS_UNAVAILABLE : STATUS_LOST,
        "the connection for notifications", diag);

    if (ear->step == STEP_CONNECT)
        db_url_conceal(ear->url, PG_PASSWORD_DELIMITERS, diag);
    return status;
}

static enum status open_ear(const char *url, struct text channel,
                            struct listener **listener, struct diag *diag)
{
    enum status status = postgres_connect_check(url, diag);
    struct postgres_ear *ear;

    if (status != STATUS_OK)
        return status;
    ear = mem_alloc(sizeof(*ear));
    ear->base.kind = &postgres_listener;
    ear->question = mem_copy_text(channel.data, channel.len);
    ear->url = mem_copy_text(url, strlen(url));
    ear->conn = postgres_connect_start(url, NULL);
    ear->due_at = clock_monotonic() + HOST_TIMEOUT_US;
    ear->wants = PGRES_POLLING_WRITING;
    if (PQstatus(ear->conn) == CONNECTION_BAD) {
        status = lost(ear, diag);
        close_ear(&ear->base);
        return status;
    }
    *listener = &ear->base;
    return STATUS_OK;
}

static int ear_fd(const struct listener *listener, short *events)
{
    const struct postgres_ear *ear = (const struct postgres_ear *)listener;

    if (ear->step == STEP_CONNECT)
        *events = ear->wants == PGRES_POLLING_READING ? POLLIN : POLLOUT;
    else
        *events = (short)(POLLIN | (ear->unsent ? POLLOUT : 0));
    return PQsocket(ear->conn);
}

static bool hears(const struct listener *listener)
{
    return ((const struct postgres_ear *)listener)->step >= STEP_HEAR;
}

static enum status send_text(struct postgres_ear *ear, enum step step,
                             const char *text, struct diag *diag)
{
    int left;

    if (PQsendQuery(ear->conn, text) == 0)
        return lost(ear, diag);
    left = PQflush(ear->conn);
    if (left < 0)
        return lost(ear, diag);
    ear->unsent = left > 0;
    ear->step = step;
    return STATUS_OK;
}

/* --- setup steps ---------------------------------------------------------- */

static bool is_ready(const struct postgres_ear *ear)
{
    struct pollfd fd = {.revents = 0};

    fd.fd = ear_fd(&ear->base, &fd.events);
    return poll(&fd, 1, 0) > 0;
}

static bool is_read_only(const struct postgres_ear *ear)
{
    const char *value = PQparameterStatus(ear->conn,
                                          "default_transaction_read_only");

    return value != NULL && strcmp(value, "on") == 0;
}

/* Moves the first item of a comma-separated list to its end. */
static const char *rotate(const char *list, struct buffer *out)
{
    const char *comma = strchr(list, ',');

    if (comma == NULL)
        return list;
    buffer_printf(out, "%s,%.*s", comma + 1, (int)(comma - list), list);
    return out->data;
}

/* Reconnects, with the next host first in the list. Each attempt gets more
 * time, in case the hosts are only slow. */
static void try_next_host(struct postgres_ear *ear)
{
    PQconninfoOption *options = PQconninfo(ear->conn);
    struct buffer host = BUFFER_EMPTY, address = BUFFER_EMPTY,
                  port = BUFFER_EMPTY;
    const struct postgres_hosts hosts = {
        .host = rotate(postgres_connect_option(options, "host"), &host),
        .hostaddr = rotate(postgres_connect_option(options, "hostaddr"),
                           &address),
        .port = rotate(postgres_connect_option(options, "port"), &port)};

    if (host.len > 0 || address.len > 0) {
        PQfinish(ear->conn);
        ear->conn = postgres_connect_start(ear->url, &hosts);
        ear->wants = PGRES_POLLING_WRITING;
    }
    ear->due_at = clock_monotonic() + HOST_TIMEOUT_US +
                  ++ear->timeouts * CLOCK_SECOND;
    buffer_free(&port);
    buffer_free(&address);
    buffer_free(&host);
    PQconninfoFree(options);
}

/* The session is idle between notifications, so it must not time out. Behind a
 * pooler, whose process id is made up, the setting ends with its transaction.
 */
static enum status stay_idle(struct postgres_ear *ear, struct diag *diag)
{
    char text[96];

    (void)snprintf(text, sizeof(text),
                   "SELECT set_config('idle_session_timeout', '0',"
                   " pg_backend_pid() <> %d)",
                   PQbackendPID(ear->conn));
    return send_text(ear, STEP_SET, text, diag);
}

static enum status go_on_connecting(struct postgres_ear *ear, struct diag *diag)
{
    /* PQconnectPoll assumes that the socket is ready for the requested
     * event. */
    while (is_ready(ear)) {
        ear->wants = PQconnectPoll(ear->conn);
        if (ear->wants == PGRES_POLLING_FAILED)
            return lost(ear, diag);
        if (ear->wants != PGRES_POLLING_OK)
            continue;
        if (PQsetnonblocking(ear->conn, 1) != 0)
            return lost(ear, diag);
        ear->was_read_only = is_read_only(ear);
        return stay_idle(ear, diag);
    }
    if (clock_monotonic() >= ear->due_at)
        try_next_host(ear);
    return PQstatus(ear->conn) == CONNECTION_BAD ? lost(ear, diag) : STATUS_OK;
}

static enum status read_server(struct postgres_ear *ear, struct diag *diag)
{
    int left = ear->unsent ? PQflush(ear->conn) : 0;

    if (left < 0 || PQconsumeInput(ear->conn) == 0)
        return lost(ear, diag);
    ear->unsent = left > 0;
    return STATUS_OK;
}

static enum status take_channel(struct postgres_ear *ear,
                                const PGresult *result, struct diag *diag)
{
    char *quoted;

    if (PQresultStatus(result) == PGRES_COMMAND_OK)
        return STATUS_OK;
    if (PQresultStatus(result) != PGRES_TUPLES_OK || PQntuples(result) != 1 ||
        PQnfields(result) != 1)
        return lost(ear, diag);
    quoted = PQescapeIdentifier(ear->conn, PQgetvalue(result, 0, 0),
                                (size_t)PQgetlength(result, 0, 0));
    if (quoted == NULL)
        return lost(ear, diag);
    mem_free(ear->channel);
    ear->channel = mem_copy_text(quoted, strlen(quoted));
    PQfreemem(quoted);
    return STATUS_OK;
}

static enum status ask_to_listen(struct postgres_ear *ear, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    if (ear->channel == NULL)
        return lost(ear, diag);
    buffer_printf(&text, "LISTEN %s", ear->channel);
    status = send_text(ear, ear->step == STEP_HEAR ? STEP_CHECK : STEP_LISTEN,
                       text.data, diag);
    ear->due_at = clock_monotonic() + CHECK_INTERVAL_US;
    buffer_free(&text);
    return status;
}

/* Reads the answers to the setup steps, without blocking. */
static enum status take_answers(struct postgres_ear *ear, bool *heard,
                                struct diag *diag)
{
    while (ear->step != STEP_HEAR && PQisBusy(ear->conn) == 0) {
        PGresult *result = PQgetResult(ear->conn);
        enum status status = STATUS_OK;

        if (ear->step == STEP_SET) { /* the server may refuse the setting */
            if (result == NULL)
                status = send_text(ear, STEP_ASK, ear->question, diag);
        } else if (result != NULL) {
            status = take_channel(ear, result, diag);
        } else if (ear->step == STEP_ASK) {
            status = ask_to_listen(ear, diag);
        } else {
            /* Commits before LISTEN sent no notification to this connection, so
             * the owner must poll. */
            *heard |= ear->step == STEP_LISTEN;
            ear->step = STEP_HEAR;
        }
        PQclear(result);
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

static void take_notifications(struct postgres_ear *ear, bool *heard)
{
    PGnotify *notification;

    while ((notification = PQnotifies(ear->conn)) != NULL) {
        *heard = true;
        PQfreemem(notification);
    }
}

static enum status check_server(struct postgres_ear *ear, struct diag *diag)
{
    if (is_read_only(ear) && !ear->was_read_only)
        return diag_set(diag, STATUS_LOST, "the server has become read-only");
    if (clock_monotonic() < ear->due_at || ear->step < STEP_HEAR)
        return STATUS_OK;
    if (ear->step == STEP_CHECK)
        return diag_set(diag, STATUS_LOST, "the server does not answer");
    return ask_to_listen(ear, diag);
}

static enum status take(struct listener *listener, bool *heard,
                        struct diag *diag)
{
    struct postgres_ear *ear = (struct postgres_ear *)listener;
    enum status status = STATUS_OK;

    if (ear->step == STEP_CONNECT)
        status = go_on_connecting(ear, diag);
    if (status != STATUS_OK || ear->step == STEP_CONNECT)
        return status;
    status = read_server(ear, diag);
    if (status == STATUS_OK)
        status = take_answers(ear, heard, diag);
    if (status == STATUS_OK)
        take_notifications(ear, heard);
    return status == STATUS_OK ? check_server(ear, diag) : status;
}

const struct listener_kind postgres_listener = {
    .open = open_ear,
    .close = close_ear,
    .fd = ear_fd,
    .hears = hears,
    .take = take,
};
