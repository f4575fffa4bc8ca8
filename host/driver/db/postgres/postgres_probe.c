/* Asks the session's own server, on a second connection, why it is silent. */
#include "driver/db/postgres/postgres.h"

#include "base/clock.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>

#define RECHECK_US (CLOCK_SECOND / 20)

int postgres_probe_poll(int fd, short events, int64_t until)
{
    struct pollfd polled = {.fd = fd, .events = events};
    int ready;

    do {
        int64_t left = (until - clock_monotonic() + 999) / 1000;

        if (left > INT32_MAX)
            left = INT32_MAX;
        ready = poll(&polled, 1, left > 0 ? (int)left : 0);
    } while (ready < 0 && errno == EINTR);
    return ready;
}

/*
 * libpq may read only a part of a TLS record or GSSAPI packet. The rest is
 * already decrypted, so the socket does not signal it, and libpq has no
 * function that does. One more read gets it. That read can itself begin a
 * record that has just arrived, so it is repeated at intervals.
 */
int postgres_probe_await(PGconn *conn, int64_t until)
{
    int ready;

    if (!PQsslInUse(conn) && !PQgssEncInUse(conn))
        return postgres_probe_poll(PQsocket(conn), POLLIN, until);
    ready = postgres_probe_poll(PQsocket(conn), POLLIN, 0);
    for (int64_t next = 0; ready == 0 && next < until;) {
        if (PQconsumeInput(conn) == 0 || !PQisBusy(conn))
            return 1;
        next = clock_monotonic() + RECHECK_US;
        ready = postgres_probe_poll(PQsocket(conn), POLLIN,
                                    next < until ? next : until);
    }
    return ready;
}

/* Returns false on a timeout. */
static bool finish_connecting(PGconn *conn, int64_t until)
{
    PostgresPollingStatusType wants = PGRES_POLLING_WRITING;

    while (PQstatus(conn) != CONNECTION_BAD && wants != PGRES_POLLING_OK) {
        short events = wants == PGRES_POLLING_READING ? POLLIN : POLLOUT;

        if (postgres_probe_poll(PQsocket(conn), events, until) <= 0)
            return false;
        wants = PQconnectPoll(conn);
    }
    return true;
}

/* Runs a query. Returns NULL if no answer arrives by `until`. */
static PGresult *ask(PGconn *conn, const char *query, int64_t until)
{
    if (PQsendQuery(conn, query) == 0)
        return NULL;
    while (PQisBusy(conn))
        if (postgres_probe_await(conn, until) <= 0 || PQconsumeInput(conn) == 0)
            return NULL;
    return PQgetResult(conn);
}

/* A backend that waits for its client is not working: the request or the
 * response has not arrived. A pooler hides which backend serves the session. */
static enum postgres_finding inspect(const struct db_session *session,
                                     PGconn *conn, int64_t until)
{
    enum postgres_finding finding = PG_FOUND_IDLE;
    char query[384];
    PGresult *result;

    (void)snprintf(query, sizeof(query),
                   "SELECT " PG_SERVER_IDENTITY ", (SELECT wait_event IS NOT"
                   " DISTINCT FROM 'SyncRep' FROM pg_catalog.pg_stat_activity"
                   " WHERE pid = %d AND state IN ('active', 'disabled')"
                   " AND wait_event_type IS DISTINCT FROM 'Client')",
                   session->server_pid);
    result = ask(conn, query, until);
    if (PQntuples(result) != 1)
        finding = PG_FOUND_NO_SLOT;
    else if (session->server_identity[0] != '\0' &&
             strcmp(PQgetvalue(result, 0, 0), session->server_identity) != 0)
        finding = PG_FOUND_GONE;
    else if (postgres_changes_backend(session) ||
             PQgetvalue(result, 0, 1)[0] == 'f')
        finding = PG_FOUND_WORKING;
    else if (PQgetvalue(result, 0, 1)[0] == 't')
        finding = PG_FOUND_REPLICATING;
    PQclear(result);
    return finding;
}

enum postgres_finding postgres_probe(const struct db_session *session,
                                     int64_t timeout_us)
{
    const struct postgres_hosts own = {.host = PQhost(session->conn),
                                       .hostaddr = PQhostaddr(session->conn),
                                       .port = PQport(session->conn),
                                       .any = true};
    int64_t until = clock_monotonic() + timeout_us;
    PGconn *conn = postgres_connect_start(session->url, &own);
    enum postgres_finding finding = PG_FOUND_GONE;

    if (finish_connecting(conn, until)) {
        if (PQstatus(conn) == CONNECTION_OK)
            finding = inspect(session, conn, until);
        else if (postgres_connect_ping(session->url, &own))
            finding = PG_FOUND_NO_SLOT;
    }
    PQfinish(conn);
    return finding;
}
