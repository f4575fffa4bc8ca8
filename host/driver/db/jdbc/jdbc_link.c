/* Requests and answers on the bridge's socket. */
#include "driver/db/jdbc/jdbc_session.h"

#include "base/clock.h"
#include "driver/db/jdbc/jdbc_bridge.h"

#include <endian.h>
#include <errno.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#define LENGTH_SIZE 4
/* A new JVM loads the driver before it connects. */
#define CONNECT_LIMIT_US (20 * CLOCK_SECOND)
#define PROBE_EVERY_US   (5 * CLOCK_SECOND)
#define PROBE_LIMIT_US   (10 * CLOCK_SECOND)
/* The time in which the bridge must interrupt an overdue statement. */
#define CANCEL_LIMIT_US (10 * CLOCK_SECOND)

void jdbc_link_close(struct db_session *session)
{
    if (session->fd >= 0)
        close(session->fd);
    session->fd = -1;
}

static enum status lose(struct db_session *session, const char *why,
                        struct diag *diag)
{
    jdbc_link_close(session);
    return diag_set(diag, STATUS_LOST, "%s", why);
}

static enum status open_within(struct db_session *session, int64_t limit_us,
                               struct diag *diag)
{
    enum status status = jdbc_bridge_connect(&session->fd, diag);

    if (status != STATUS_OK)
        return status;
    jdbc_link_command(session, 'O');
    buffer_append_text(&session->request, buffer_text(&session->opening));
    session->opened_by = clock_monotonic() + limit_us;
    status = jdbc_link_ask(session, NULL, diag);
    session->opened_by = 0;
    if (status != STATUS_OK)
        jdbc_link_close(session);
    return status;
}

enum status jdbc_link_open(struct db_session *session, struct diag *diag)
{
    enum status status = open_within(session, CONNECT_LIMIT_US, diag);

    if (status == STATUS_OK || status == STATUS_CONFIG)
        return status;
    (void)diag_wrap(diag, "cannot connect");
    if (diag != NULL)
        diag->status = STATUS_UNAVAILABLE;
    return STATUS_UNAVAILABLE;
}

/* A slow statement and a hung server look alike, except to a new session. */
static bool server_answers(const struct db_session *session)
{
    struct db_session probe = {.fd = -1, .opening = session->opening};
    enum status status = open_within(&probe, PROBE_LIMIT_US, NULL);

    jdbc_link_close(&probe);
    buffer_free(&probe.request);
    buffer_free(&probe.frame);
    return status != STATUS_LOST;
}

static enum status await(struct db_session *session, short event,
                         struct diag *diag)
{
    struct pollfd wanted = {.fd = session->fd, .events = event};
    int64_t start = clock_monotonic(), probe_at = start + PROBE_EVERY_US;
    int64_t end = session->opened_by;

    if (end == 0 && session->deadline != 0)
        end = (session->deadline > start ? session->deadline : start) +
              CANCEL_LIMIT_US;
    while (poll(&wanted, 1, 500) <= 0) {
        int64_t now = clock_monotonic();

        if (end != 0 && now > end)
            return lose(session, "the database does not answer", diag);
        if (session->opened_by != 0 || now < probe_at)
            continue;
        if (!server_answers(session))
            return lose(session, "the database does not answer", diag);
        probe_at = clock_monotonic() + PROBE_EVERY_US;
    }
    return STATUS_OK;
}

static enum status transfer(struct db_session *session, short event, char *data,
                            size_t len, struct diag *diag)
{
    while (len > 0) {
        ssize_t done = event == POLLIN
                           ? recv(session->fd, data, len, 0)
                           : send(session->fd, data, len, MSG_NOSIGNAL);

        if (done > 0) {
            data += done;
            len -= (size_t)done;
        } else if (done == 0 || (errno != EAGAIN && errno != EINTR)) {
            return lose(session,
                        "the JDBC bridge has ended, or has closed a session "
                        "that was idle in a transaction",
                        diag);
        } else if (await(session, event, diag) != STATUS_OK) {
            return STATUS_LOST;
        }
    }
    return STATUS_OK;
}

void jdbc_link_command(struct db_session *session, char command)
{
    if (session->request.len == 0)
        buffer_append(&session->request, "\0\0\0", LENGTH_SIZE);
    buffer_append_char(&session->request, command);
}

void jdbc_link_statement(struct db_session *session, char command,
                         const struct db_sql *sql, int64_t expect,
                         const struct db_value *values, size_t nrows,
                         size_t width)
{
    struct buffer *out = &session->request;
    int64_t left = session->deadline - clock_monotonic();

    jdbc_link_command(session, command);
    jdbc_wire_number(out, sql->origin);
    jdbc_wire_number(out, session->deadline == 0 ? 0 : left > 0 ? left : 1);
    jdbc_wire_number(out, expect);
    jdbc_wire_text(out, sql->text);
    jdbc_wire_number(out, (int64_t)nrows);
    jdbc_wire_number(out, (int64_t)width);
    for (size_t i = 0; i < nrows * width; i++)
        jdbc_wire_value(out, &values[i]);
}

enum status jdbc_link_send(struct db_session *session, struct diag *diag)
{
    size_t len = session->request.len;
    uint32_t length = htobe32((uint32_t)(len - LENGTH_SIZE));

    jdbc_rows_detach(session);
    session->request.len = 0;
    session->failed = SIZE_MAX;
    if (len > INT32_MAX)
        return diag_set(diag, STATUS_PERMANENT,
                        "the statements of one batch exceed 2 GiB");
    session->round_trips++;
    memcpy(session->request.data, &length, LENGTH_SIZE);
    return transfer(session, POLLOUT, session->request.data, len, diag);
}

enum status jdbc_link_receive(struct db_session *session, char *letter,
                              struct diag *diag)
{
    char head[LENGTH_SIZE + 1];
    uint32_t length;
    enum status status = transfer(session, POLLIN, head, sizeof(head), diag);

    if (status != STATUS_OK)
        return status;
    memcpy(&length, head, LENGTH_SIZE);
    length = be32toh(length);
    *letter = head[LENGTH_SIZE];
    buffer_clear(&session->frame);
    buffer_reserve(&session->frame, length);
    status = transfer(session, POLLIN, session->frame.data, length, diag);
    session->frame.len = length;
    if (status == STATUS_OK && *letter == 'E')
        status = jdbc_wire_failure(buffer_text(&session->frame),
                                   &session->failed, diag);
    if (status == STATUS_LOST)
        jdbc_link_close(session);
    return status;
}

enum status jdbc_link_ask(struct db_session *session, int64_t *result,
                          struct diag *diag)
{
    enum status status = jdbc_link_send(session, diag);
    struct db_value value;
    struct text rest;
    char letter = 0;

    if (status == STATUS_OK)
        status = jdbc_link_receive(session, &letter, diag);
    if (status != STATUS_OK)
        return status;
    rest = buffer_text(&session->frame);
    if (letter != 'K' || !jdbc_wire_take(&rest, &value) ||
        value.type != DB_INT64)
        return lose(session, "the JDBC bridge sent an invalid answer", diag);
    if (result != NULL)
        *result = value.as.integer;
    return STATUS_OK;
}
