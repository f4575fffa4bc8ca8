#include "driver/db/mysql/mysql_session.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/sizes.h"

#include <inttypes.h>
#include <mysqld_error.h>
#include <stdio.h>

/*
 * Maximum number of statements sent before reading their answers. The answers
 * must fit into the socket buffers, or server and host would deadlock.
 */
#define UNANSWERED_MAX 64

/* The server reads nothing while it waits to send a query's rows, so whatever
 * follows that query must fit into the socket buffers. */
#define BEHIND_QUERY_BYTES 32768

/* After a full lock timeout, the remaining answers must arrive within this
 * time. A second such wait could cost a host its leases. */
#define AFTER_TIMEOUT_US (CLOCK_SECOND / 2)

#define ORDER_MAX 1024 /* maximum parameters per row of a bulk statement */

struct sent {
    size_t item; /* index in the queue */
    /* In use until it is answered; NULL for a savepoint or a setting. */
    struct mysql_statement *statement;
    bool last;      /* the statement of mysql_queue_start */
    int64_t expect; /* rows, or DB_ANY_ROWS */
    /* The bulk statement's row if it has only one, or NULL. */
    const struct db_value *row;
    bool *found; /* set to whether a row matched; may be NULL */
    const struct db_reader *reader; /* of a queued query, or NULL */
};

struct run {
    struct db_session *session;
    const struct db_queued *queue;
    struct sent sent[UNANSWERED_MAX];
    size_t nsent;
    bool awaits_rows;      /* a query is unanswered */
    uint64_t bytes_behind; /* sent after that query */
    size_t failed;
    enum status status; /* the first failure */
    int64_t failed_at;  /* monotonic time of the first failure */
    struct diag *diag;
};

static void fail(struct run *run, size_t item, enum status status)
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

static enum status check_rows(struct run *run, const struct sent *sent,
                              int64_t affected)
{
    const struct db_queued *item;

    if (sent->found != NULL)
        *sent->found = affected > 0;
    if (sent->expect == DB_ANY_ROWS || affected == sent->expect)
        return STATUS_OK;
    item = &run->queue[sent->item];
    if (item->bulk) {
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
static void take_result(struct run *run, const struct sent *sent)
{
    struct db_session *session = run->session;
    MYSQL_STMT *stmt = sent->statement->handle;
    enum status status = STATUS_OK;
    int failed;

    session->handle->info = NULL;
    failed = session->handle->methods->db_read_execute_response(stmt);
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
        fail(run, sent->item, status);
}

static void take_answer(struct run *run, const struct sent *sent)
{
    MYSQL *handle = run->session->handle;
    enum status status;

    handle->info = NULL; /* the library clears it only when sending */
    if (mysql_read_query_result(handle) != 0) {
        unsigned code = mysql_errno(handle);

        /* The session's limits or savepoints are now unknown. */
        run->session->broken |= sent->statement == NULL && !run->session->gone;
        if (run->status != STATUS_OK)
            return; /* errors after the first failure are irrelevant */
        status = mysql_fault_handle(run->session, run->diag);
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
            status = check_rows(run, sent,
                                mysql_statement_matched(run->session));
    } else {
        return;
    }
    if (status != STATUS_OK)
        fail(run, sent->item, status);
}

/*
 * Whether to drop the connection instead of reading the answers after a
 * failure. After a lock timeout (see watch_rest) or a time limit,
 * each remaining statement may take just as long. After a deadlock, the locks
 * are free or soon will be.
 */
static bool gives_up(const struct run *run)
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
static void watch_rest(const struct run *run, const struct sent *sent)
{
    struct db_session *session = run->session;

    if (run->status == STATUS_CONFLICT && session->gone &&
        session->server_wait == DB_WAIT_USUAL && db_is_lock_timeout(run->diag))
        mysql_watch_cut_at(session->watch, run->failed_at + AFTER_TIMEOUT_US);
    else if (run->status == STATUS_OK || sent->reader != NULL)
        mysql_connect_watch(session, true); /* a query disarms it */
}

/* Returns the queue's statements to the cache. That would discard the rows of
 * the last statement, so it precedes that answer. */
static void give_back(struct run *run)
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
 * Reads the outstanding answers. Statements sent after a deadlock started a new
 * transaction, which is rolled back too. If the connection is dropped, the
 * server rolls back.
 */
static void drain(struct run *run)
{
    struct db_session *session = run->session;
    size_t answered = 0;

    if (run->nsent > 0)
        session->round_trips++;
    if (run->nsent > 0 && session->owed > 0 && !session->broken) {
        if (mysql_owed_read(session, run->diag) != STATUS_OK)
            fail(run, run->failed, STATUS_LOST);
        mysql_connect_watch(session, true);
    }
    while (answered < run->nsent && !session->broken) {
        const struct sent *sent = &run->sent[answered];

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

/* Reads the outstanding rows first, unless these values fit behind them. */
static void make_room(struct run *run, const struct db_value *values,
                      size_t count)
{
    for (size_t i = 0; i < count && run->awaits_rows; i++) {
        run->bytes_behind += mysql_param_size(&values[i]);
        if (run->bytes_behind > BEHIND_QUERY_BYTES)
            drain(run);
    }
}

/* Reuses a statement that is already being sent, or a cached one. Preparing a
 * new one first requires reading all outstanding answers. */
static enum status take(struct run *run, const struct db_sql *sql,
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
    drain(run);
    if (run->status != STATUS_OK)
        return run->status;
    return mysql_cache_take(run->session, sql, params, nparams, statement,
                            run->diag);
}

/* Returns the statement to the cache, unless its answer is outstanding. */
static void untake(struct run *run, struct mysql_statement *statement)
{
    for (size_t i = 0; i < run->nsent; i++) {
        if (run->sent[i].statement == statement)
            return;
    }
    mysql_cache_give(run->session, statement);
}

static enum status send(struct run *run, const struct sent *sent)
{
    struct db_session *session = run->session;
    MYSQL_STMT *stmt = sent->statement->handle;
    my_bool on = 1, off = 0;
    enum status status = STATUS_OK;

    session->touched = true;
    if (run->nsent == 0)
        mysql_connect_watch(session, true);
    (void)mysql_options(session->handle, MARIADB_OPT_SKIP_READ_RESPONSE, &on);
    if (mysql_stmt_execute(stmt) != 0)
        status = mysql_fault_statement(session, stmt, run->diag);
    (void)mysql_options(session->handle, MARIADB_OPT_SKIP_READ_RESPONSE, &off);
    if (status != STATUS_OK) {
        session->broken = true; /* the statement may be partly sent */
        if (!sent->last)
            untake(run, sent->statement);
        return status;
    }
    run->sent[run->nsent++] = *sent;
    run->awaits_rows |= sent->reader != NULL && sent->statement->gives_rows;
    if (run->nsent == UNANSWERED_MAX)
        drain(run);
    return run->status;
}

static enum status send_text(struct run *run, size_t item, const char *text)
{
    struct db_session *session = run->session;

    mysql_rows_buffer(session);
    if (run->nsent == 0)
        mysql_connect_watch(session, true);
    if (mysql_send_query(session->handle, text, strlen(text)) != 0) {
        session->broken = true;
        return mysql_fault_handle(session, run->diag);
    }
    run->sent[run->nsent++] = (struct sent){.item = item,
                                            .expect = DB_ANY_ROWS};
    if (run->nsent == UNANSWERED_MAX)
        drain(run);
    return run->status;
}

/* A savepoint needs no release: the next one at its depth replaces it. */
static enum status run_step(struct run *run, size_t index)
{
    char text[64];

    if (run->queue[index].step == DB_STEP_RELEASE)
        return STATUS_OK;
    (void)snprintf(text, sizeof(text), "SAVEPOINT moontide_%zu",
                   run->queue[index].count);
    run->session->touched = true;
    return send_text(run, index, text);
}

static enum status send_limits(struct run *run, size_t item,
                               enum db_origin origin)
{
    struct buffer text = BUFFER_EMPTY;
    enum status status = mysql_connect_limits(run->session, origin, &text,
                                              run->diag);

    if (status == STATUS_OK && text.len > 0)
        status = send_text(run, item, text.data);
    buffer_free(&text);
    return status;
}

/* A statement whose rows are dropped runs on its own. */
static enum status run_with_result(struct run *run, size_t index,
                                   struct mysql_statement *statement)
{
    const struct db_queued *item = &run->queue[index];
    const struct sent sent = {
        .statement = statement, .item = index, .expect = item->expect};
    int64_t affected;
    enum status status;

    untake(run, statement);
    drain(run);
    if (run->status != STATUS_OK)
        return run->status;
    status = mysql_statement_execute(run->session, NULL, &item->sql,
                                     item->values, item->count, &affected,
                                     run->diag);
    return status == STATUS_OK ? check_rows(run, &sent, affected) : status;
}

static enum status send_with(struct run *run, const struct sent *sent,
                             const struct db_value *params, size_t nparams)
{
    unsigned array_size = 0;
    enum status status;

    (void)mysql_stmt_attr_set(sent->statement->handle, STMT_ATTR_ARRAY_SIZE,
                              &array_size);
    status = mysql_param_bind(run->session, sent->statement, params, nparams,
                              run->diag);
    if (status != STATUS_OK && !sent->last)
        untake(run, sent->statement);
    return status == STATUS_OK ? send(run, sent) : status;
}

static enum status run_statement(struct run *run, size_t index)
{
    const struct db_queued *item = &run->queue[index];
    struct sent sent = {.item = index, .expect = item->expect};
    enum status status = take(run, &item->sql, item->values, item->count,
                              &sent.statement);

    if (status != STATUS_OK)
        return status;
    if (item->reader.fn != NULL)
        sent.reader = &item->reader;
    else if (sent.statement->gives_rows)
        return run_with_result(run, index, sent.statement);
    status = send_with(run, &sent, item->values, item->count);
    if (status != STATUS_OK || sent.reader == NULL || !run->session->galera)
        return status;
    drain(run);
    return run->status != STATUS_OK
               ? run->status
               : mysql_galera_touch(run->session, &item->sql, item->values,
                                    item->count, run->diag);
}

static enum status row_too_large(struct run *run, const struct db_table *table,
                                 uint64_t size)
{
    char what[96];

    (void)snprintf(what, sizeof(what), "a row of table %s", table->name);
    return mysql_fault_size(run->session, what, size, run->diag);
}

/* Counts the rows, starting at `first`, that fit into the next part. */
static enum status part_rows(struct run *run, const struct db_queued *item,
                             size_t first, size_t limit, size_t *count)
{
    uint64_t most = run->session->packet_max < SIZE(MYSQL_PART_BYTES)
                        ? run->session->packet_max
                        : SIZE(MYSQL_PART_BYTES);
    uint64_t bytes = 64; /* the header of the packet */

    *count = 0;
    while (first + *count < item->count && *count < limit) {
        const struct db_value *row = item->values +
                                     (first + *count) * item->table->ncolumns;
        uint64_t size = 0;

        for (size_t i = 0; i < item->table->ncolumns; i++)
            size += mysql_param_size(&row[i]);
        if (size + 64 > run->session->packet_max)
            return row_too_large(run, item->table, size);
        if (*count > 0 && bytes + size > most)
            break;
        bytes += size;
        ++*count;
    }
    if (!run->session->server->binds_arrays)
        *count = mysql_bulk_fit(
            item, item->values + first * item->table->ncolumns, *count);
    return STATUS_OK;
}

/* Sends one row without array binding, because the reply to an array lacks the
 * number of matched rows. */
static enum status send_row(struct run *run, struct sent *sent,
                            const struct db_sql *sql,
                            const struct db_value *row, const size_t *order)
{
    size_t count = run->queue[sent->item].table->ncolumns;
    struct db_value values[ORDER_MAX];
    enum status status;

    for (size_t i = 0; i < count; i++)
        values[i] = row[order[i]];
    status = take(run, sql, values, count, &sent->statement);
    return status == STATUS_OK ? send_with(run, sent, values, count) : status;
}

/* Without array binding, the statement's text lists the rows. */
static enum status send_listed(struct run *run, struct sent *sent,
                               const struct db_value *rows, size_t nrows)
{
    const struct db_queued *item = &run->queue[sent->item];
    size_t width = item->table->ncolumns;
    struct arena arena = ARENA_EMPTY;
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    rows = mysql_param_unify(&arena, rows, nrows, width);
    mysql_bulk_rows_text(item, rows, nrows, &text);
    sql = db_sql_make(buffer_text(&text), item->table->origin);
    status = take(run, &sql, rows, nrows * width, &sent->statement);
    if (status == STATUS_OK)
        status = send_with(run, sent, rows, nrows * width);
    buffer_free(&text);
    arena_free(&arena);
    return status;
}

static enum status send_part(struct run *run, size_t index,
                             const struct db_sql *sql, size_t first,
                             size_t count, const size_t *order)
{
    const struct db_queued *item = &run->queue[index];
    size_t ncolumns = item->table->ncolumns;
    const struct db_value *rows = item->values + first * ncolumns;
    bool exact = item->what == DB_UPDATE || item->what == DB_DELETE;
    struct sent sent = {.item = index,
                        .expect = exact ? (int64_t)count : DB_ANY_ROWS,
                        .row = count == 1 ? rows : NULL};
    bool arrays = run->session->server->binds_arrays;
    enum status status;

    if (count == 1 && (item->what == DB_UPDATE || !arrays))
        return send_row(run, &sent, sql, rows, order);
    if (!arrays)
        return send_listed(run, &sent, rows, count);
    status = take(run, sql, NULL, 0, &sent.statement);
    if (status != STATUS_OK)
        return status;
    status = mysql_param_bind_rows(run->session, sent.statement, rows, count,
                                   ncolumns, order, run->diag);
    if (status != STATUS_OK) {
        untake(run, sent.statement);
        return status;
    }
    return send(run, &sent);
}

/* Checks whether a row exists. Used for a DB_MERGE with only key columns, which
 * has nothing to update. */
static enum status find_row(struct run *run, const struct db_sql *sql,
                            const struct db_value *keys, size_t nkeys,
                            bool *found)
{
    struct db_rows *rows;
    enum status status;

    drain(run);
    if (run->status != STATUS_OK)
        return run->status;
    status = mysql_rows_query(run->session, sql, keys, nkeys, &rows, run->diag);
    if (status != STATUS_OK)
        return status;
    status = mysql_rows_next(rows, found, run->diag);
    mysql_rows_close(rows);
    return status;
}

/* Sends one UPDATE per row, because an array execution reports only the total
 * row count. */
static enum status update_rows(struct run *run, size_t index,
                               const struct db_sql *sql, const size_t *order,
                               bool *found)
{
    const struct db_queued *item = &run->queue[index];
    size_t width = item->table->ncolumns;
    bool keys_only = item->table->columns[order[0]].role == DB_KEY;
    struct db_value *params = mem_grow(NULL, width, sizeof(*params));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < item->count; i++) {
        struct sent sent = {
            .item = index, .expect = DB_ANY_ROWS, .found = &found[i]};

        for (size_t k = 0; k < width; k++)
            params[k] = item->values[i * width + order[k]];
        if (keys_only) {
            status = find_row(run, sql, params, width, &found[i]);
            continue;
        }
        status = take(run, sql, params, width, &sent.statement);
        if (status == STATUS_OK)
            status = send_with(run, &sent, params, width);
    }
    mem_free(params);
    drain(run);
    return run->status != STATUS_OK ? run->status : status;
}

/* Sends the rows from `first` up to `end`. */
static enum status send_rows(struct run *run, size_t index,
                             const struct db_sql *sql, const size_t *order,
                             size_t first, size_t end)
{
    struct db_queued item = run->queue[index];
    enum status status = STATUS_OK;
    struct db_session *session = run->session;
    bool arrays = session->server->binds_arrays;
    size_t limit = arrays ? SIZE(MYSQL_PART_ROWS) : SIZE(MYSQL_LISTED_ROWS);

    /* The server reports matched (not just changed) rows only for single
     * executions. After a wrong row count, the retry sends rows one by one,
     * which reveals whether this session needs the matched count. */
    if (arrays && item.what == DB_UPDATE &&
        (session->counts_changed || session->recount == sql->hash)) {
        session->recount = 0;
        limit = 1;
    }
    item.count = end;
    while (status == STATUS_OK && first < end) {
        size_t count;

        status = part_rows(run, &item, first, limit, &count);
        if (status == STATUS_OK)
            status = send_part(run, index, sql, first, count, order);
        first += count;
    }
    return status;
}

/* Updates the rows, then upserts the missing ones. A plain insert could collide
 * with another session's insert. */
static enum status merge_rows(struct run *run, size_t index, struct db_sql sql,
                              size_t *order)
{
    const struct db_queued *item = &run->queue[index];
    bool *found = mem_alloc(item->count * sizeof(*found));
    size_t norder, first = 0;
    enum status status = update_rows(run, index, &sql, order, found);

    if (status == STATUS_OK)
        status = mysql_bulk_text(run->session, DB_UPSERT, item->table, order,
                                 &norder, run->diag);
    sql = db_sql_make(buffer_text(&run->session->text), item->table->origin);
    for (size_t i = 0; status == STATUS_OK && i <= item->count; i++) {
        if (i < item->count && !found[i])
            continue;
        status = send_rows(run, index, &sql, order, first, i);
        first = i + 1;
    }
    mem_free(found);
    return status;
}

static enum status run_bulk(struct run *run, size_t index)
{
    const struct db_queued *item = &run->queue[index];
    struct db_session *session = run->session;
    size_t order[ORDER_MAX];
    size_t norder;
    struct db_sql sql;
    enum status status;

    if (item->table->ncolumns > ORDER_MAX)
        return diag_set(run->diag, STATUS_PERMANENT,
                        "table %s has more than %d columns", item->table->name,
                        ORDER_MAX);
    status = mysql_guard_table(item->table->name, item->table->origin,
                               session->host_tables, run->diag);
    if (status == STATUS_OK)
        status = mysql_bulk_text(session, item->what, item->table, order,
                                 &norder, run->diag);
    sql = db_sql_make(buffer_text(&session->text), item->table->origin);
    if (status != STATUS_OK)
        return status;
    if (item->what == DB_MERGE)
        return merge_rows(run, index, sql, order);
    return send_rows(run, index, &sql, order, 0, item->count);
}

/* An outstanding answer may be an earlier failure, which takes precedence. */
static void fail_to_send(struct run *run, size_t item, enum status status)
{
    struct diag first;

    if (status == STATUS_OK || run->status != STATUS_OK)
        return;
    first = *run->diag;
    drain(run);
    if (run->status == STATUS_OK) {
        *run->diag = first;
        fail(run, item, status);
    }
}

static enum status run_item(struct run *run, size_t index)
{
    const struct db_queued *item = &run->queue[index];

    if (item->step != DB_STEP_NONE)
        return run_step(run, index);
    make_room(run, item->values,
              item->count * (item->bulk ? item->table->ncolumns : 1));
    if (run->status != STATUS_OK)
        return run->status;
    return item->bulk ? run_bulk(run, index) : run_statement(run, index);
}

static void send_queue(struct run *run, size_t count)
{
    const struct db_queued *queue = run->queue;
    bool any = false, of_script = false;

    for (size_t i = 0; i < count; i++) {
        any |= queue[i].step == DB_STEP_NONE;
        of_script |= (queue[i].bulk ? queue[i].table->origin
                                    : queue[i].sql.origin) != DB_HOST;
    }
    if (run->session->broken)
        fail(run, count,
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
    struct run run = {
        .session = session, .queue = queue, .failed = count, .diag = diag};

    send_queue(&run, count);
    if (commits && run.status == STATUS_OK && run.nsent > 0)
        fail_to_send(&run, count, mysql_fence_send(session, diag));
    drain(&run);
    *failed = run.failed;
    return run.status;
}

static enum status send_last(struct run *run, struct sent *sent,
                             const struct db_sql *sql,
                             const struct db_value *params, size_t nparams)
{
    struct db_session *session = run->session;
    enum status status;

    make_room(run, params, nparams);
    sent->statement = mysql_cache_find(session, sql, params, nparams);
    /* A failure is judged by the lock wait that is set; see mysql_fault.c. */
    if (sent->statement == NULL ||
        mysql_connect_changes_wait(session, sql->origin))
        drain(run);
    status = run->status;
    if (status == STATUS_OK && sent->statement == NULL)
        status = mysql_cache_take(session, sql, params, nparams,
                                  &sent->statement, run->diag);
    if (status == STATUS_OK)
        status = send_limits(run, sent->item, sql->origin);
    return status == STATUS_OK ? send_with(run, sent, params, nparams) : status;
}

enum status mysql_queue_start(struct db_session *session, struct db_lead *lead,
                              const struct db_sql *sql,
                              const struct db_value *params, size_t nparams,
                              struct mysql_statement **statement,
                              struct diag *diag)
{
    const size_t count = lead != NULL ? lead->count : 0;
    struct diag unseen;
    struct run run = {.session = session,
                      .queue = lead != NULL ? lead->queue : NULL,
                      .failed = count,
                      .diag = diag != NULL ? diag : &unseen};
    struct sent sent = {.item = count, .expect = DB_ANY_ROWS, .last = true};

    send_queue(&run, count);
    if (run.status == STATUS_OK)
        fail_to_send(&run, count, send_last(&run, &sent, sql, params, nparams));
    drain(&run);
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
