#include "driver/db/postgres/postgres.h"

#include "base/clock.h"

/* A cancel request needs a new connection, which costs more than reading this
 * many rows, or than waiting this long for them. */
#define DRAIN_ROWS 1000
#define DRAIN_US   (CLOCK_SECOND / 100)

/* Switches command `nread` to single-row mode. */
static bool begin(struct db_session *session)
{
    session->streaming = PQsetSingleRowMode(session->conn) == 1;
    session->streams++;
    return session->streaming;
}

enum status postgres_stream_start(struct db_session *session,
                                  size_t *failed_item, struct diag *diag)
{
    bool failed = false;
    size_t at = session->ncommands - 1;
    enum status status = postgres_pipe_end(session, diag);

    /* A read-only query is followed by a command that ends its savepoint;
     * stream the query, not that command. */
    if (session->commands[at].sent == PG_SENT_SETTING)
        at--;
    if (status == STATUS_OK)
        status = postgres_pipe_read_to(session, at, &failed, failed_item, diag);
    if (status == STATUS_OK && !failed && begin(session))
        return STATUS_OK;
    if (status == STATUS_OK && failed) {
        struct diag why = *diag;

        status = postgres_pipe_read_to(session, session->ncommands, &failed,
                                       NULL, diag);
        if (status == STATUS_OK)
            status = postgres_pipe_read_sync(session, diag);
        if (status == STATUS_OK) {
            *diag = why;
            return why.status;
        }
    }
    postgres_connect_close(session);
    return STATUS_LOST;
}

/* Starts streaming command `at`. If an earlier command failed, it reads the
 * rest of the pipeline part and the stream has no rows. Returns false if the
 * connection is unusable. */
static bool start_at(struct db_session *session, size_t at)
{
    bool failed = false;
    struct diag diag;

    if (postgres_pipe_read_to(session, at, &failed, NULL, &diag) != STATUS_OK)
        return false;
    if (!failed)
        return begin(session);
    return postgres_pipe_read_to(session, at + 2, &failed, NULL, &diag) ==
           STATUS_OK;
}

bool postgres_stream_start_ahead(struct db_session *session)
{
    size_t at = session->nread;

    while (at < session->ncommands &&
           session->commands[at].sent != PG_SENT_AHEAD)
        at++;
    if (at == session->ncommands || !start_at(session, at))
        postgres_connect_close(session);
    return session->streaming;
}

/* After the last row, reads the end of the command and of its pipeline part. */
static enum status end_of_part(struct db_session *session, struct diag *diag)
{
    PGresult *result = NULL;
    bool failed; /* ignored: the next statement will fail too */
    enum status status = postgres_pipe_result(session, &result, diag);

    if (status == STATUS_OK && result != NULL)
        status = postgres_error_lost(session, diag);
    PQclear(result);
    session->streaming = false;
    session->nread++;
    if (status == STATUS_OK && session->nread < session->ncommands &&
        session->commands[session->nread].sent == PG_SENT_SETTING)
        status = postgres_pipe_read_to(session, session->nread + 1, &failed,
                                       NULL, diag);
    if (session->nread < session->ncommands) /* the end of a part */
        session->nread++;
    return status == STATUS_OK ? postgres_pipe_read_sync(session, diag)
                               : status;
}

static enum status stop(struct db_session *session, enum status status,
                        struct diag *diag)
{
    struct diag unread;

    if (end_of_part(session, status == STATUS_OK ? diag : &unread) ==
            STATUS_OK &&
        status != STATUS_LOST)
        return status;
    postgres_connect_close(session);
    if (status != STATUS_OK) {
        diag->status = STATUS_LOST;
        (void)diag_wrap(diag, "the connection to the database was lost");
    }
    return STATUS_LOST;
}

enum status postgres_stream_next(struct db_session *session, PGresult **row,
                                 struct diag *diag)
{
    const struct postgres_command *command = &session->commands[session->nread];
    PGresult *result = NULL;
    enum status status = postgres_pipe_result(session, &result, diag);

    *row = NULL;
    if (status == STATUS_OK && result == NULL)
        status = postgres_error_lost(session, diag);
    if (status != STATUS_OK) {
        PQclear(result);
        postgres_connect_close(session);
        return STATUS_LOST;
    }
    if (PQresultStatus(result) == PGRES_SINGLE_TUPLE) {
        *row = result;
        return STATUS_OK;
    }
    status = postgres_pipe_judge(session, command, result, diag);
    PQclear(result);
    return stop(session, status, diag);
}

static bool arrives_by(struct db_session *session, int64_t until)
{
    while (PQisBusy(session->conn))
        if (clock_monotonic() >= until ||
            postgres_probe_await(session->conn, until) <= 0 ||
            PQconsumeInput(session->conn) == 0)
            return false;
    return true;
}

void postgres_stream_drain(struct db_session *session)
{
    const int64_t until = clock_monotonic() + DRAIN_US;
    /* A script that hit a limit may leave an endless result. */
    bool may_cancel = session->streaming &&
                      session->commands[session->nread].origin >= DB_SCRIPT;
    struct diag diag;

    for (size_t rows = 0; session->streaming; rows++) {
        PGresult *row;

        if (may_cancel && (rows == DRAIN_ROWS || !arrives_by(session, until))) {
            postgres_wait_cancel(session);
            may_cancel = false;
        }
        if (postgres_stream_next(session, &row, &diag) != STATUS_OK)
            return;
        PQclear(row);
    }
}
