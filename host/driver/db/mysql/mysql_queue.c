#include "driver/db/mysql/mysql_pipe.h"

#include <stdio.h>

/* A savepoint needs no release: the next one at its depth replaces it. */
static enum status run_step(struct mysql_run *run, size_t index)
{
    char text[64];

    if (run->queue[index].step == DB_STEP_RELEASE)
        return STATUS_OK;
    (void)snprintf(text, sizeof(text), "SAVEPOINT moontide_%zu",
                   run->queue[index].count);
    run->session->touched = true;
    return mysql_pipe_send_text(run, index, text);
}

static enum status send_limits(struct mysql_run *run, size_t item,
                               enum db_origin origin)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status = mysql_limits_append(run->session, origin, &text,
                                             run->diag);

    if (status == STATUS_OK && text.len > 0)
        status = mysql_pipe_send_text(run, item, text.data);
    buffer_free(&text);
    return status;
}

/* A statement whose rows are dropped runs on its own. */
static enum status run_with_result(struct mysql_run *run, size_t index,
                                   struct mysql_statement *statement)
{
    const struct db_queued *item = &run->queue[index];
    const struct mysql_sent sent = {
        .statement = statement, .item = index, .expect = item->expect};
    int64_t affected;
    enum status status;

    mysql_pipe_untake(run, statement);
    mysql_pipe_drain(run);
    if (run->status != STATUS_OK)
        return run->status;
    status = mysql_statement_execute(run->session, NULL, &item->sql,
                                     item->values, item->count, &affected,
                                     run->diag);
    return status == STATUS_OK ? mysql_pipe_check_rows(run, &sent, affected)
                               : status;
}

static enum status run_statement(struct mysql_run *run, size_t index)
{
    const struct db_queued *item = &run->queue[index];
    struct mysql_sent sent = {.item = index, .expect = item->expect};
    enum status status = mysql_pipe_take(run, &item->sql, item->values,
                                         item->count, &sent.statement);

    if (status != STATUS_OK)
        return status;
    if (item->reader.fn != NULL)
        sent.reader = &item->reader;
    else if (sent.statement->gives_rows)
        return run_with_result(run, index, sent.statement);
    status = mysql_pipe_send_with(run, &sent, item->values, item->count);
    if (status != STATUS_OK || sent.reader == NULL || !run->session->galera)
        return status;
    mysql_pipe_drain(run);
    return run->status != STATUS_OK
               ? run->status
               : mysql_galera_touch(run->session, &item->sql, item->values,
                                    item->count, run->diag);
}

/* An outstanding answer may be an earlier failure, which takes precedence. */
static void fail_to_send(struct mysql_run *run, size_t item, enum status status)
{
    struct diag first;

    if (status == STATUS_OK || run->status != STATUS_OK)
        return;
    first = *run->diag;
    mysql_pipe_drain(run);
    if (run->status == STATUS_OK) {
        *run->diag = first;
        mysql_pipe_fail(run, item, status);
    }
}

static enum status run_item(struct mysql_run *run, size_t index)
{
    const struct db_queued *item = &run->queue[index];

    if (item->step != DB_STEP_NONE)
        return run_step(run, index);
    mysql_pipe_make_room(run, item->values,
                         item->count *
                             (item->bulk ? item->table->ncolumns : 1));
    if (run->status != STATUS_OK)
        return run->status;
    return item->bulk ? mysql_pipe_bulk(run, index) : run_statement(run, index);
}

static void send_queue(struct mysql_run *run, size_t count)
{
    const struct db_queued *queue = run->queue;
    bool any = false, of_script = false;

    for (size_t i = 0; i < count; i++) {
        any |= queue[i].step == DB_STEP_NONE;
        of_script |= (queue[i].bulk ? queue[i].table->origin
                                    : queue[i].sql.origin) != DB_HOST;
    }
    if (run->session->broken)
        mysql_pipe_fail(run, count,
                        diag_set(run->diag, STATUS_LOST,
                                 "the connection to the database is lost"));
    else if (any)
        fail_to_send(run, 0,
                     send_limits(run, 0, of_script ? DB_SCRIPT : DB_HOST));
    for (size_t i = 0; i < count && run->status == STATUS_OK; i++)
        fail_to_send(run, i, run_item(run, i));
}

enum status mysql_queue_run(struct db_session *session,
                            const struct db_queued *queue, size_t count,
                            bool commits, size_t *failed, struct diag *diag)
{
    struct mysql_run run = {
        .session = session, .queue = queue, .failed = count, .diag = diag};

    send_queue(&run, count);
    if (commits && run.status == STATUS_OK && run.nsent > 0)
        fail_to_send(&run, count, mysql_fence_send(session, diag));
    mysql_pipe_drain(&run);
    *failed = run.failed;
    return run.status;
}

static enum status send_last(struct mysql_run *run, struct mysql_sent *sent,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams)
{
    struct db_session *session = run->session;
    enum status status;

    mysql_pipe_make_room(run, params, nparams);
    sent->statement = mysql_cache_find(session, sql, params, nparams);
    /* A failure is judged by the lock wait that is set; see mysql_fault.c. */
    if (sent->statement == NULL ||
        mysql_limits_changes_wait(session, sql->origin))
        mysql_pipe_drain(run);
    status = run->status;
    if (status == STATUS_OK && sent->statement == NULL)
        status = mysql_cache_take(session, sql, params, nparams,
                                  &sent->statement, run->diag);
    if (status == STATUS_OK)
        status = send_limits(run, sent->item, sql->origin);
    return status == STATUS_OK
               ? mysql_pipe_send_with(run, sent, params, nparams)
               : status;
}

enum status mysql_queue_start(struct db_session *session, struct db_lead *lead,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct mysql_statement **statement,
                              struct diag *diag)
{
    const size_t count = lead != NULL ? lead->count : 0;
    struct diag unseen;
    struct mysql_run run = {.session = session,
                            .queue = lead != NULL ? lead->queue : NULL,
                            .failed = count,
                            .diag = diag != NULL ? diag : &unseen};
    struct mysql_sent sent = {
        .item = count, .expect = DB_ANY_ROWS, .last = true};

    send_queue(&run, count);
    if (run.status == STATUS_OK)
        fail_to_send(&run, count, send_last(&run, &sent, sql, params, nparams));
    mysql_pipe_drain(&run);
    if (lead != NULL)
        lead->failed = run.failed;
    *statement = sent.statement;
    if (run.status == STATUS_OK || sent.statement == NULL)
        return run.status;
    /* After an error, the library could wait for the statement's rows. */
    if (sent.statement->gives_rows)
        mysql_cache_drop(session, sent.statement);
    else
        mysql_cache_give(session, sent.statement);
    return run.status;
}
