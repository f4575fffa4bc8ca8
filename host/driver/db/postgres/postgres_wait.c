/*
 * Waits for the server as long as it works on the request. A slow statement is
 * cancelled at its deadline, which fails the message being handled. A hung
 * server is treated as a lost connection, which fails no message.
 */
#include "driver/db/postgres/postgres.h"

#include "base/clock.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <sys/socket.h>

/*
 * How long to wait for the error of a cancelled statement. The supervisor
 * blames a handler that waits 8 s past its limit. That must happen only if the
 * server is known to be running the statement. Otherwise the shorter
 * CANCEL_GRACE_BLIND applies.
 */
#define CANCEL_GRACE       (10 * CLOCK_SECOND)
#define CANCEL_GRACE_BLIND (3 * CLOCK_SECOND)

/* How long the server may be silent before a probe, if the session sets no
 * `silence`. */
#define SILENCE_DEFAULT (60 * CLOCK_SECOND)

/* --- cancelling ----------------------------------------------------------- */

static void *send_cancel(void *request)
{
    char error[256];

    (void)PQcancel(request, error, sizeof(error));
    PQfreeCancel(request);
    return NULL;
}

/* PQcancel has no time limit, so it runs on a thread. */
void postgres_wait_cancel(struct db_session *session)
{
    PGcancel *request = PQgetCancel(session->conn);
    int64_t until = clock_now(NULL) + session->probe_timeout;
    const struct timespec time = {until / CLOCK_SECOND,
                                  until % CLOCK_SECOND * 1000};
    pthread_t thread;

    session->cancelled = true;
    session->give_up_at = clock_monotonic() + CANCEL_GRACE;
    if (request == NULL)
        return;
    if (pthread_create(&thread, NULL, send_cancel, request) != 0) {
        (void)send_cancel(request);
    } else if (pthread_timedjoin_np(thread, NULL, &time) != 0) {
        pthread_detach(thread);
        /* Close the connection, because a late cancel request would cancel
         * another statement of this session. */
        (void)shutdown(PQsocket(session->conn), SHUT_RDWR);
    }
}

/* --- waiting -------------------------------------------------------------- */

static int poll_server(const struct db_session *session, short events,
                       int64_t until)
{
    return events == POLLIN
               ? postgres_probe_await(session->conn, until)
               : postgres_probe_poll(PQsocket(session->conn), events, until);
}

static enum status not_working(struct diag *diag)
{
    return diag_set(
        diag, STATUS_LOST,
        "the database does not answer and is not working on the request");
}

/* Returns LOST only if the server is still silent, because the answer may have
 * arrived during the probe. */
static enum status lost_if_silent(const struct db_session *session,
                                  short events, struct diag *diag)
{
    return poll_server(session, events, clock_monotonic()) > 0
               ? STATUS_OK
               : not_working(diag);
}

static int64_t patience(const struct db_session *session)
{
    return driver_probe_patience(session->probe_timeout, session->deadline,
                                 clock_monotonic());
}

static enum status meet_deadline(struct db_session *session, short events,
                                 int64_t *deadline, struct diag *diag)
{
    enum postgres_finding finding;

    if (session->cancelled)
        return diag_set(
            diag, STATUS_LOST,
            "the database does not answer, not even to a cancel request");
    finding = postgres_probe(session, patience(session));
    if (finding == PG_FOUND_GONE)
        return not_working(diag);
    if (finding == PG_FOUND_IDLE)
        return lost_if_silent(session, events, diag);
    /* Extend the deadline. Cancelling a wait for a synchronous replica would
     * confirm a commit that no replica has. */
    if (finding == PG_FOUND_REPLICATING) {
        *deadline = clock_monotonic() + DRIVER_PROBE_INTERVAL_US;
        return STATUS_OK;
    }
    postgres_wait_cancel(session);
    if (finding == PG_FOUND_NO_SLOT)
        session->give_up_at = clock_monotonic() + CANCEL_GRACE_BLIND;
    *deadline = session->give_up_at;
    return STATUS_OK;
}

static enum status check_progress(struct db_session *session, short events,
                                  bool overdue, struct diag *diag)
{
    enum postgres_finding finding = postgres_probe(
        session, overdue ? 2 * session->probe_timeout : patience(session));

    if (finding == PG_FOUND_GONE)
        return not_working(diag);
    if (overdue && (finding == PG_FOUND_IDLE || finding == PG_FOUND_NO_SLOT))
        return lost_if_silent(session, events, diag);
    return STATUS_OK;
}

static bool is_watched(const struct db_session *session)
{
    return session->abandoned != NULL && session->deadline != 0 &&
           !session->cancelled;
}

/* Like poll_server, but cancels an abandoned statement meanwhile. The
 * server ignores a cancel request before the statement begins, so a silent
 * interval comes first. */
static int poll_watching(struct db_session *session, short events,
                         int64_t until)
{
    while (is_watched(session) && clock_monotonic() + DRIVER_WATCH_US < until) {
        int ready = poll_server(session, events,
                                clock_monotonic() + DRIVER_WATCH_US);

        if (ready != 0)
            return ready;
        if (*session->abandoned)
            postgres_wait_cancel(session);
    }
    return poll_server(session, events, until);
}

enum status postgres_wait(struct db_session *session, bool write,
                          struct diag *diag)
{
    short events = (short)(POLLIN | (write ? POLLOUT : 0));
    int64_t began = clock_monotonic();
    int64_t silence = session->silence > 0 ? session->silence : SILENCE_DEFAULT;
    int64_t interval = driver_probe_interval(session->deadline, silence, began);
    int64_t deadline = session->deadline == 0 ? INT64_MAX
                       : session->cancelled   ? session->give_up_at
                                              : session->deadline;
    enum status status = STATUS_OK;

    for (int64_t now = began; status == STATUS_OK; now = clock_monotonic()) {
        int64_t until = deadline < now + interval ? deadline : now + interval;
        int ready = poll_watching(session, events, until);

        if (ready > 0)
            return STATUS_OK;
        if (ready < 0)
            return diag_set(diag, STATUS_LOST, "poll: %s", strerror(errno));
        status = until == deadline
                     ? meet_deadline(session, events, &deadline, diag)
                     : check_progress(session, events, until - began >= silence,
                                      diag);
    }
    return status;
}
