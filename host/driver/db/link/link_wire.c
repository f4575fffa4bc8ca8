/* The link to H2 and HSQLDB. The PostgreSQL driver cannot serve them, because
 * they lack its pipeline, its binary results and its session settings. */
#include "driver/db/link/link.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/link/link_text.h"
#include "driver/db/url.h"

#include <assert.h>
#include <errno.h>
#include <libpq-fe.h>
#include <poll.h>
#include <stdio.h>

#define BYTEA_OID    17
#define INTEGER_SIZE 24
#define MESSAGE_SIZE 1024

struct wire {
    PGconn *conn;
    int64_t deadline; /* of the connection attempt or the running query */
    struct buffer cells[LINK_COLUMNS];
};

static enum status fail(enum status status, const char *message,
                        struct diag *diag)
{
    char clean[MESSAGE_SIZE];

    text_clean((struct text){message, strcspn(message, "\n")}, clean,
               sizeof(clean));
    return diag_set(diag, status, "%s", clean);
}

static enum status lost(const struct wire *wire, struct diag *diag)
{
    return fail(STATUS_LOST, PQerrorMessage(wire->conn), diag);
}

/* HYT00 is H2's lock timeout, and class 40 is a deadlock. */
static enum status refused(const struct wire *wire, const PGresult *result,
                           struct diag *diag)
{
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    const char *message = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);

    if (message == NULL || PQstatus(wire->conn) != CONNECTION_OK)
        return lost(wire, diag);
    if (state != NULL &&
        (strncmp(state, "40", 2) == 0 || strcmp(state, "HYT00") == 0))
        return fail(STATUS_BUSY, message, diag);
    return fail(STATUS_PERMANENT, message, diag);
}

static enum status take_row(struct wire *wire, const PGresult *result, int row,
                            link_row_fn fn, void *arg, struct diag *diag)
{
    struct text cells[LINK_COLUMNS] = {{NULL, 0}};

    assert(PQnfields(result) <= LINK_COLUMNS);
    for (int i = 0; i < PQnfields(result); i++) {
        struct text value = {PQgetvalue(result, row, i),
                             (size_t)PQgetlength(result, row, i)};

        if (PQgetisnull(result, row, i))
            continue;
        buffer_clear(&wire->cells[i]);
        if (PQftype(result, i) == BYTEA_OID) {
            unsigned char *bytes = PQunescapeBytea(
                (const unsigned char *)value.data, &value.len);

            if (bytes == NULL)
                return diag_set(diag, STATUS_FAILED, "out of memory");
            buffer_append(&wire->cells[i], bytes, value.len);
            PQfreemem(bytes);
        } else {
            link_text_append_java(&wire->cells[i], value);
        }
        cells[i] = buffer_text(&wire->cells[i]);
    }
    return fn(arg, cells, diag);
}

static enum status await_socket(const struct wire *wire, short events,
                                struct diag *diag)
{
    struct pollfd fd = {.fd = PQsocket(wire->conn), .events = events};
    int64_t left;

    while ((left = wire->deadline - clock_monotonic()) > 0) {
        const int ready = poll(&fd, 1, (int)(left / 1000) + 1);

        if (ready > 0)
            return STATUS_OK;
        if (ready < 0 && errno != EINTR)
            return fail(STATUS_LOST, strerror(errno), diag);
    }
    return diag_set(diag, STATUS_LOST, "the server did not answer in time");
}

/* Waits until PQgetResult would not block. */
static enum status await_result(struct wire *wire, struct diag *diag)
{
    enum status status = STATUS_OK;

    while (status == STATUS_OK && PQisBusy(wire->conn)) {
        status = await_socket(wire, POLLIN, diag);
        if (status == STATUS_OK && !PQconsumeInput(wire->conn))
            status = lost(wire, diag);
    }
    return status;
}

/* Reads all results, even after `fn` has ended the query, so that the
 * connection stays usable. */
static enum status read_results(struct wire *wire, link_row_fn fn, void *arg,
                                struct diag *diag)
{
    enum status status = STATUS_OK, waited;
    PGresult *result;

    while ((waited = await_result(wire, diag)) == STATUS_OK &&
           (result = PQgetResult(wire->conn)) != NULL) {
        const ExecStatusType kind = PQresultStatus(result);

        if (status == STATUS_OK && kind != PGRES_SINGLE_TUPLE &&
            kind != PGRES_TUPLES_OK && kind != PGRES_COMMAND_OK)
            status = refused(wire, result, diag);
        for (int i = 0; status == STATUS_OK && i < PQntuples(result); i++)
            status = take_row(wire, result, i, fn, arg, diag);
        PQclear(result);
    }
    return waited != STATUS_OK ? waited : status;
}

/* Prepares in a round trip of its own. If preparing fails within one message
 * sequence, H2 runs the previous statement and reports success. HSQLDB
 * refuses parameter types. */
static enum status query(void *self, const char *sql,
                         const struct db_value *params, size_t nparams,
                         link_row_fn fn, void *arg, struct diag *diag)
{
    struct wire *wire = self;
    struct arena arena = ARENA_EMPTY;
    const char **values = arena_alloc(&arena, (nparams + 1) * sizeof(*values));
    enum status status;

    for (size_t i = 0; i < nparams; i++) {
        char digits[INTEGER_SIZE];

        values[i] = NULL;
        if (params[i].type == DB_TEXT) {
            values[i] = arena_string(&arena, params[i].as.text);
        } else if (params[i].type == DB_INT64) {
            (void)snprintf(digits, sizeof(digits), "%lld",
                           (long long)params[i].as.integer);
            values[i] = arena_string(&arena, text_of(digits));
        }
    }
    wire->deadline = clock_monotonic() + LINK_QUERY_SECONDS * CLOCK_SECOND;
    status = PQsendPrepare(wire->conn, "", sql, 0, NULL)
                 ? read_results(wire, fn, arg, diag)
                 : lost(wire, diag);
    if (status == STATUS_OK)
        status = PQsendQueryPrepared(wire->conn, "", (int)nparams, values, NULL,
                                     NULL, 0) &&
                         PQsetSingleRowMode(wire->conn)
                     ? read_results(wire, fn, arg, diag)
                     : lost(wire, diag);
    arena_free(&arena);
    return status;
}

static void close_wire(void *self)
{
    struct wire *wire = self;

    PQfinish(wire->conn);
    for (size_t i = 0; i < LINK_COLUMNS; i++)
        buffer_free(&wire->cells[i]);
    mem_free(wire);
}

/* HSQLDB greets each session with a notice. */
static void ignore_notice(void *arg, const char *message)
{
    (void)arg;
    (void)message;
}

/* Connects step by step, because only then can the greeting be ignored. The URL
 * overrides the defaults that are listed before it. */
static enum status dial(struct wire *wire, const char *target, bool is_h2,
                        struct diag *diag)
{
    const char *const keys[] = {
        "port",   "sslmode",         "gssencmode", "target_session_attrs",
        "dbname", "client_encoding", NULL};
    const char *const values[] = {is_h2 ? "5435" : "9001",
                                  "disable",
                                  "disable",
                                  "any",
                                  target,
                                  "UTF8",
                                  NULL};
    PostgresPollingStatusType step = PGRES_POLLING_WRITING;
    enum status status = STATUS_OK;

    wire->conn = PQconnectStartParams(keys, values, 1);
    wire->deadline = clock_monotonic() + LINK_CONNECT_SECONDS * CLOCK_SECOND;
    (void)PQsetNoticeProcessor(wire->conn, ignore_notice, NULL);
    while (status == STATUS_OK && step != PGRES_POLLING_OK) {
        if (PQstatus(wire->conn) == CONNECTION_BAD)
            return lost(wire, diag);
        status = await_socket(
            wire, step == PGRES_POLLING_READING ? POLLIN : POLLOUT, diag);
        if (status == STATUS_OK)
            step = PQconnectPoll(wire->conn);
    }
    return status;
}

static enum status open_wire(const char *url, void **self,
                             enum link_product *product, struct diag *diag)
{
    const bool is_h2 = strncmp(url, "h2:", 3) == 0;
    struct buffer target = BUFFER_EMPTY;
    PQconninfoOption *parsed;
    struct wire *wire;
    enum status status;

    /* libpq's own message about a bad URL would quote the password. */
    buffer_printf(&target, "postgresql%s", strchr(url, ':'));
    parsed = PQconninfoParse(target.data, NULL);
    if (parsed == NULL) {
        buffer_free(&target);
        return diag_set(diag, STATUS_CONFIG,
                        "the URL must be %s://USER:PASSWORD@HOST:PORT/DATABASE"
                        "; " DB_URL_ENCODING,
                        is_h2 ? "h2" : "hsqldb");
    }
    PQconninfoFree(parsed);
    wire = mem_alloc(sizeof(*wire));
    *wire = (struct wire){.conn = NULL};
    status = dial(wire, target.data, is_h2, diag);
    buffer_free(&target);
    if (status != STATUS_OK) {
        if (diag != NULL)
            diag->status = STATUS_UNAVAILABLE;
        /* H2 closes the connection without giving a reason. */
        if (is_h2)
            (void)diag_append(diag, "; H2 needs its -pg server, the password "
                                    "of an administrator, and a database that "
                                    "was opened with MODE=PostgreSQL");
        db_url_conceal(url, "@/", diag);
        close_wire(wire);
        return STATUS_UNAVAILABLE;
    }
    *product = is_h2 ? LINK_H2 : LINK_HSQLDB;
    *self = wire;
    return STATUS_OK;
}

const struct link link_wire = {open_wire, query, close_wire, true};
