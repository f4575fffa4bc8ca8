/*
 * Waits for the server only as long as it is working on the request. Otherwise
 * a silently dropped connection, or one that a proxy holds open, would block
 * forever.
 */
#include "db/postgres/postgres.h"

#include "base/clock.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>

/* How long the server may take to acknowledge a cancel request. */
#define CANCEL_GRACE (10 * CLOCK_SECOND)

/* The default wait before a liveness check, for sessions without `silence`, and
 * the time limit of that check. */
#define POLL_AFTER (60 * CLOCK_SECOND)
#define POLL_GRACE (10 * CLOCK_SECOND)

/* --- liveness check ------------------------------------------------------- */

static int64_t poll_after(const struct db_session *session)
{
    return session->silence > 0 ? session->silence : POLL_AFTER;
}

static int to_ms(int64_t us)
{
    if (us <= 0)
        return 0;
    return us / 1000 >= INT32_MAX ? INT32_MAX : (int)(us / 1000) + 1;
}

/* NULL when there is no answer in time. */
static PGresult *ask(PGconn *conn, const char *query)
{
    int64_t end = clock_monotonic() + POLL_GRACE;

    if (PQsendQuery(conn, query) == 0)
        return NULL;
    while (PQisBusy(conn)) {
        struct pollfd fd = {.fd = PQsocket(conn), .events = POLLIN};
        int ready = poll(&fd, 1, to_ms(end - clock_monotonic()));

        if (ready == 0 || (ready < 0 && errno != EINTR))
            return NULL;
        if (ready > 0 && PQconsumeInput(conn) == 0)
            return NULL;
    }
    return PQgetResult(conn);
}

/* Checks over a second connection whether the server is working on the request.
 * A backend that waits for its client is not, so the request or the answer was
 * lost. With a pooler the backend is unknown, and any answer from the server
 * suffices. The same holds at a deadline if the server or pool has no free
 * connection. */
static bool at_work(struct db_session *session, bool at_deadline)
{
    PGconn *conn = postgres_connect_dial(session->url);
    char query[256];
    PGresult *result = NULL;
    bool works;

    (void)snprintf(query, sizeof(query),
                   "SELECT 1 FROM pg_catalog.pg_stat_activity"
                   " WHERE pid = %d AND state IN ('active', 'disabled')"
                   " AND wait_event_type IS DISTINCT FROM 'Client'",
                   session->server_pid);
    if (PQstatus(conn) == CONNECTION_OK)
        result = ask(conn, session->prepare ? query : "SELECT 1");
    works = PQntuples(result) == 1;
    if (at_deadline && PQresultStatus(result) != PGRES_TUPLES_OK)
        works = PQstatus(conn) == CONNECTION_OK ||
                postgres_connect_ping(session->url);
    PQclear(result);
    PQfinish(conn);
    return works;
}

/* --- waiting ------------------------------------------------------------- */

void postgres_wait_cancel(struct db_session *session)
{
    PGcancel *request = PQgetCancel(session->conn);
    char error[256];

    session->cancelled = true;
    if (request == NULL)
        return;
    (void)PQcancel(request, error, sizeof(error));
    PQfreeCancel(request);
}

/* Microseconds until the deadline, plus the grace period after a cancel. */
static int64_t wait_timeout(const struct db_session *session)
{
    return session->deadline - clock_monotonic() +
           (session->cancelled ? CANCEL_GRACE : 0);
}

/* LOST if the server is not working, unless the answer arrived during the
 * check. */
static enum status check_server(struct db_session *session, struct pollfd *fd,
                                bool at_deadline, struct diag *diag)
{
    if (at_work(session, at_deadline) || poll(fd, 1, 0) > 0)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_LOST,
        "the database does not answer and is not working on the request");
}

/* PQcancel blocks without a limit, so check first that the server is alive. */
static enum status meet_deadline(struct db_session *session, struct pollfd *fd,
                                 struct diag *diag)
{
    enum status status;

    if (session->cancelled)
        return diag_set(
            diag, STATUS_LOST,
            "the database does not answer, not even to a cancel request");
    status = check_server(session, fd, true, diag);
    if (status == STATUS_OK)
        postgres_wait_cancel(session);
    return status;
}

enum status postgres_wait(struct db_session *session, bool write,
                          struct diag *diag)
{
    struct pollfd fd = {.fd = PQsocket(session->conn),
                        .events = (short)(POLLIN | (write ? POLLOUT : 0))};
    int64_t next_poll = clock_monotonic() + poll_after(session);
    enum status status = STATUS_OK;

    while (status == STATUS_OK) {
        int64_t left = next_poll - clock_monotonic();
        int ready;

        if (session->deadline != 0 && wait_timeout(session) < left)
            left = wait_timeout(session);
        ready = poll(&fd, 1, to_ms(left));
        if (ready > 0)
            return STATUS_OK;
        if (ready < 0 && errno != EINTR)
            return diag_set(diag, STATUS_LOST, "poll: %s", strerror(errno));
        if (session->deadline != 0 && wait_timeout(session) <= 0)
            status = meet_deadline(session, &fd, diag);
        if (status == STATUS_OK && clock_monotonic() >= next_poll) {
            status = check_server(session, &fd, false, diag);
            next_poll = clock_monotonic() + poll_after(session);
        }
    }
    return status;
}
