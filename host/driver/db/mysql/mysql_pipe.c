#include "driver/db/mysql/mysql_pipe.h"

#include "base/clock.h"

#include <assert.h>
#include <inttypes.h>
#include <mysqld_error.h>

/* The server reads nothing while it waits to send a query's rows, so whatever
 * follows that query must fit into the socket buffers. */
#define BEHIND_QUERY_BYTES 32768

/* After a full lock timeout, the remaining answers must arrive within this
 * time. A second such wait could cost a host its leases. */
#define AFTER_TIMEOUT_US (CLOCK_SECOND / 2)

void mysql_pipe_fail(struct mysql_run *run, size_t item, enum status status)
{
    run->status = status;
    run->failed = item;
    run->failed_at = clock_monotonic();
}

/* --- answers -------------------------------------------------------------- */

/* Names the row by a key column, because other values may be private. */
static enum status row_changed(const struct db_table *table,
                               const struct db_value *row, struct diag *diag)
{
    for (size_t i = 0; row != NULL && i < table->ncolumns; i++) {
        if (table->columns[i].role == DB_KEY && row[i].type == DB_TEXT)
            return diag_set(diag, STATUS_CONFLICT,
                            "the row \"" TEXT_FORMAT
                            "\" of table %s was changed by another process",
                            TEXT_ARGS(row[i].as.text), table->name);
    }
    return diag_set(diag, STATUS_CONFLICT,
                    "a row of table %s was changed by another process",
                    table->name);
}

enum status mysql_pipe_check_rows(struct mysql_run *run,
                                  const struct mysql_sent *sent,
                                  int64_t affected)
{
    const struct db_queued *item;

    if (sent->found != NULL)
        *sent->found = affected > 0;
    if (sent->expect == DB_ANY_ROWS || affected == sent->expect)
        return STATUS_OK;
    item = &run->queue[sent->item];
    if (item->bulk) {
        assert(sent->statement != NULL);
        run->session->recount = sent->statement->hash;
        return row_changed(item->table, sent->row, run->diag);
    }
    return diag_set(run->diag, STATUS_CONFLICT,
                    "a statement touched %" PRId64 " rows instead of %" PRId64
                    ": another process changed them",
                    affected, sent->expect);
}

/* Explains the ~0 + 1 overflow error, which append_conflict in mysql_bulk.c
 * raises when a row violates another unique key. */
static enum status explain_upsert(const struct db_queued *item, unsigned code,
                                  enum status status, struct diag *diag)
{
    if (item->bulk && (item->what == DB_UPSERT || item->what == DB_MERGE) &&
        code == ER_DATA_OUT_OF_RANGE && diag != NULL &&
        (strstr(diag->message, "~0 +") != NULL ||
         strstr(diag->message, "~(0)") != NULL))
        return diag_set(
            diag, STATUS_UNIQUE,
            "an upsert conflicts with another row of table %s that has the "
            "same value in a unique column",
            item->table->name);
    return status;
}

/* Reads the answer of a queued query, or that of the last statement up to its
 * rows. */
static void take_result(struct mysql_run *run, const struct mysql_sent *sent)
{
    struct db_session *session = run->session;
    enum status status = STATUS_OK;
    MYSQL_STMT *stmt;
    int failed;

    assert(sent->statement != NULL);
    stmt = sent->statement->handle;
    failed = mysql_client.receive(stmt);
    if (run->status != STATUS_OK) {
        /* The server has run it despite the earlier failure. */
        if (failed == 0 && mysql_stmt_field_count(stmt) > 0)
            (void)mysql_stmt_free_result(stmt);
        return;
    }
    if (mysql_watch_disarm(session->watch) || failed != 0)
        status = mysql_fault_statement(session, stmt, run->diag);
    else if (sent->reader != NULL)
        status = mysql_rows_deliver(session, sent->statement, sent->reader,
                                    run->diag);
    if (status != STATUS_OK)
        mysql_pipe_fail(run, sent->item, status);
}

static void take_answer(struct mysql_run *run, const struct mysql_sent *sent)
{
    MYSQL *handle = run->session->handle;
    /* A pipelined statement may have several executions under way, so their
     * answers are read from the connection. */
    MYSQL_STMT *stmt = sent->statement != NULL && !mysql_client_pipelines()
                           ? sent->statement->handle
                           : NULL;
    enum status status;

    handle->info = NULL; /* the library clears it only when sending */
    if (stmt != NULL ? mysql_client.receive(stmt) != 0
                     : mysql_read_query_result(handle) != 0) {
        unsigned code = mysql_errno(handle);

        /* The session's limits or savepoints are now unknown. */
        run->session->broken |= sent->statement == NULL && !run->session->gone;
        if (run->status != STATUS_OK)
            return; /* errors after the first failure are irrelevant */
        status = stmt != NULL
                     ? mysql_fault_statement(run->session, stmt, run->diag)
                     : mysql_fault_handle(run->session, run->diag);
        if (sent->statement != NULL)
            status = explain_upsert(&run->queue[sent->item], code, status,
                                    run->diag);
    } else if (mysql_field_count(handle) > 0) {
        /* The statement's rows can no longer be read. */
        run->session->broken = true;
        status = diag_set(run->diag, STATUS_PERMANENT,
                          "a queued statement returned rows");
    } else if (run->status == STATUS_OK) {
        status = mysql_galera_check_answer(run->session, run->diag);
        if (status == STATUS_OK)
            status = mysql_pipe_check_rows(
                run, sent, mysql_statement_matched(run->session));
    } else {
        return;
    }
    if (status != STATUS_OK)
        mysql_pipe_fail(run, sent->item, status);
}

/*
 * Whether to drop the connection instead of reading the answers after a
 * failure. After a lock timeout (see watch_rest) or a time limit,
 * each remaining statement may take just as long. After a deadlock, the locks
 * are free or soon will be.
 */
static bool gives_up(const struct mysql_run *run)
{
    if (run->status == STATUS_OK)
        return false;
    /* On MySQL the connection is kept after a time limit, because the watch
     * interrupts the remaining statements. */
    return (run->status == STATUS_FAILED &&
            run->session->server->has_timeouts) ||
           clock_monotonic() - run->failed_at >=
               run->session->busy_timeout + CLOCK_SECOND;
}

/* Arms the watch for the answers that follow `sent`. */
static void watch_rest(const struct mysql_run *run,
                       const struct mysql_sent *sent)
{
    struct db_session *session = run->session;

    if (run->status == STATUS_CONFLICT && session->gone &&
        session->server_wait == DB_WAIT_USUAL && db_is_lock_timeout(run->diag))
        mysql_watch_cut_at(session->watch, run->failed_at + AFTER_TIMEOUT_US);
    else if (run->status == STATUS_OK || sent->reader != NULL)
        mysql_limits_watch(session, true); /* a query disarms it */
}

/* Returns the queue's statements to the cache. That would discard the rows of
 * the last statement, so it precedes that answer. */
static void give_back(struct mysql_run *run)
{
    for (size_t i = 0; i < run->nsent && !run->sent[i].last; i++) {
        struct mysql_statement *statement = run->sent[i].statement;

        if (statement == NULL)
            continue;
        for (size_t j = i; j < run->nsent; j++)
            if (run->sent[j].statement == statement)
                run->sent[j].statement = NULL;
        if (run->status != STATUS_OK && statement->gives_rows)
            mysql_cache_drop(run->session, statement);
        else
            mysql_cache_give(run->session, statement);
    }
}

/*
 * Statements sent after a deadlock started a new
 * transaction, which is rolled back too. If the connection is dropped, the
 * server rolls back.
 */
void mysql_pipe_drain(struct mysql_run *run)
{
    struct db_session *session = run->session;
    size_t answered = 0;

    if (run->nsent > 0)
        session->round_trips++;
    if (run->nsent > 0 && session->owed > 0 && !session->broken) {
        if (mysql_owed_read(session, run->diag) != STATUS_OK)
            mysql_pipe_fail(run, run->failed, STATUS_LOST);
        mysql_limits_watch(session, true);
    }
    while (answered < run->nsent && !session->broken) {
        const struct mysql_sent *sent = &run->sent[answered];

        session->unanswered = run->nsent - answered - 1;
        if (sent->last)
            give_back(run);
        if (sent->last || sent->reader != NULL)
            take_result(run, sent);
        else
            take_answer(run, sent);
        if (++answered < run->nsent)
            watch_rest(run, sent);
        if (answered < run->nsent && gives_up(run))
            session->broken = true;
    }
    give_back(run);
    if (mysql_watch_disarm(session->watch) && run->status != STATUS_OK)
        session->broken = true;
    run->nsent = 0;
    run->awaits_rows = false;
    run->bytes_behind = 0;
    session->unanswered = 0;
}

/* --- sending -------------------------------------------------------------- */

void mysql_pipe_make_room(struct mysql_run *run, const struct db_value *values,
                          size_t count)
{
    for (size_t i = 0; i < count && run->awaits_rows; i++) {
        run->bytes_behind += mysql_param_size(&values[i]);
        if (run->bytes_behind > BEHIND_QUERY_BYTES)
            mysql_pipe_drain(run);
    }
}

enum status mysql_pipe_take(struct mysql_run *run, const struct db_sql *sql,
                            const struct db_value *params, size_t nparams,
                            struct mysql_statement **statement)
{
    for (size_t i = run->nsent; i > 0; i--) {
        struct mysql_statement *at = run->sent[i - 1].statement;

        if (at != NULL && mysql_cache_matches(at, sql, params, nparams)) {
            *statement = at;
            return STATUS_OK;
        }
    }
    *statement = mysql_cache_find(run->session, sql, params, nparams);
    if (*statement != NULL)
        return STATUS_OK;
    mysql_pipe_drain(run);
    if (run->status != STATUS_OK)
        return run->status;
    return mysql_cache_take(run->session, sql, params, nparams, statement,
                            run->diag);
}

void mysql_pipe_untake(struct mysql_run *run, struct mysql_statement *statement)
{
    for (size_t i = 0; i < run->nsent; i++) {
        if (run->sent[i].statement == statement)
            return;
    }
    mysql_cache_give(run->session, statement);
}

static enum status await_answer(struct mysql_run *run,
                                const struct mysql_sent *sent)
{
    run->sent[run->nsent++] = *sent;
    if (run->nsent == MYSQL_UNANSWERED_MAX || !mysql_client_pipelines())
        mysql_pipe_drain(run);
    return run->status;
}

enum status mysql_pipe_send(struct mysql_run *run,
                            const struct mysql_sent *sent)
{
    struct db_session *session = run->session;
    MYSQL_STMT *stmt = sent->statement->handle;

    session->touched = true;
    if (run->nsent == 0)
        mysql_limits_watch(session, true);
    if (mysql_client_pipelines() && !mysql_client.send(stmt)) {
        const enum status status = mysql_fault_statement(session, stmt,
                                                         run->diag);

        session->broken = true; /* the statement may be partly sent */
        if (!sent->last)
            mysql_pipe_untake(run, sent->statement);
        return status;
    }
    run->awaits_rows |= sent->reader != NULL && sent->statement->gives_rows;
    return await_answer(run, sent);
}

enum status mysql_pipe_send_text(struct mysql_run *run, size_t item,
                                 const char *text)
{
    struct db_session *session = run->session;

    mysql_rows_buffer(session);
    if (run->nsent == 0)
        mysql_limits_watch(session, true);
    if (mysql_send_query(session->handle, text, strlen(text)) != 0) {
        session->broken = true;
        return mysql_fault_handle(session, run->diag);
    }
    return await_answer(
        run, &(struct mysql_sent){.item = item, .expect = DB_ANY_ROWS});
}

enum status mysql_pipe_send_with(struct mysql_run *run,
                                 const struct mysql_sent *sent,
                                 const struct db_value *params, size_t nparams)
{
    enum status status;

    if (mysql_client.set_array_size != NULL)
        mysql_client.set_array_size(sent->statement->handle, 0);
    status = mysql_param_bind(run->session, sent->statement, params, nparams,
                              run->diag);
    if (status != STATUS_OK && !sent->last)
        mysql_pipe_untake(run, sent->statement);
    return status == STATUS_OK ? mysql_pipe_send(run, sent) : status;
}
