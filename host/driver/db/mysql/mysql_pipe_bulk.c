/* Divides the rows of a bulk item among statements. */
#include "driver/db/mysql/mysql_pipe.h"

#include "base/memory.h"
#include "base/sizes.h"

#include <stdio.h>

#define ORDER_MAX 1024 /* maximum parameters per row of a bulk statement */

static bool binds_arrays(const struct db_session *session)
{
    return session->server->binds_arrays && mysql_client.set_array_size != NULL;
}

static enum status row_too_large(struct mysql_run *run,
                                 const struct db_table *table, uint64_t size)
{
    char what[96];

    (void)snprintf(what, sizeof(what), "a row of table %s", table->name);
    return mysql_fault_size(run->session, what, size, run->diag);
}

/* Counts the rows, starting at `first`, that fit into the next part. */
static enum status part_rows(struct mysql_run *run,
                             const struct db_queued *item, size_t first,
                             size_t limit, size_t *count)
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
    if (!binds_arrays(run->session))
        *count = mysql_bulk_fit(run->session->server, item,
                                item->values + first * item->table->ncolumns,
                                *count);
    return STATUS_OK;
}

/* Sends one row without array binding, because the reply to an array lacks the
 * number of matched rows. */
static enum status send_row(struct mysql_run *run, struct mysql_sent *sent,
                            const struct db_sql *sql,
                            const struct db_value *row, const size_t *order)
{
    size_t count = run->queue[sent->item].table->ncolumns;
    struct db_value values[ORDER_MAX];
    enum status status;

    for (size_t i = 0; i < count; i++)
        values[i] = row[order[i]];
    status = mysql_pipe_take(run, sql, values, count, &sent->statement);
    return status == STATUS_OK ? mysql_pipe_send_with(run, sent, values, count)
                               : status;
}

/* Without array binding, the statement's text lists the rows. */
static enum status send_listed(struct mysql_run *run, struct mysql_sent *sent,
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
    status = mysql_pipe_take(run, &sql, rows, nrows * width, &sent->statement);
    if (status == STATUS_OK)
        status = mysql_pipe_send_with(run, sent, rows, nrows * width);
    buffer_free(&text);
    arena_free(&arena);
    return status;
}

static enum status send_part(struct mysql_run *run, size_t index,
                             const struct db_sql *sql, size_t first,
                             size_t count, const size_t *order)
{
    const struct db_queued *item = &run->queue[index];
    size_t ncolumns = item->table->ncolumns;
    const struct db_value *rows = item->values + first * ncolumns;
    bool exact = item->what == DB_UPDATE || item->what == DB_DELETE;
    struct mysql_sent sent = {.item = index,
                              .expect = exact ? (int64_t)count : DB_ANY_ROWS,
                              .row = count == 1 ? rows : NULL};
    bool arrays = binds_arrays(run->session);
    enum status status;

    if (count == 1 && (item->what == DB_UPDATE || !arrays))
        return send_row(run, &sent, sql, rows, order);
    if (!arrays)
        return send_listed(run, &sent, rows, count);
    status = mysql_pipe_take(run, sql, NULL, 0, &sent.statement);
    if (status != STATUS_OK)
        return status;
    status = mysql_param_bind_rows(run->session, sent.statement, rows, count,
                                   ncolumns, order, run->diag);
    if (status != STATUS_OK) {
        mysql_pipe_untake(run, sent.statement);
        return status;
    }
    return mysql_pipe_send(run, &sent);
}

/* Checks whether a row exists. Used for a DB_MERGE with only key columns, which
 * has nothing to update. */
static enum status find_row(struct mysql_run *run, const struct db_sql *sql,
                            const struct db_value *keys, size_t nkeys,
                            bool *found)
{
    struct db_rows *rows;
    enum status status;

    mysql_pipe_drain(run);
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
static enum status update_rows(struct mysql_run *run, size_t index,
                               const struct db_sql *sql, const size_t *order,
                               bool *found)
{
    const struct db_queued *item = &run->queue[index];
    size_t width = item->table->ncolumns;
    bool keys_only = item->table->columns[order[0]].role == DB_KEY;
    struct db_value *params = mem_grow(NULL, width, sizeof(*params));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < item->count; i++) {
        struct mysql_sent sent = {
            .item = index, .expect = DB_ANY_ROWS, .found = &found[i]};

        for (size_t k = 0; k < width; k++)
            params[k] = item->values[i * width + order[k]];
        if (keys_only) {
            status = find_row(run, sql, params, width, &found[i]);
            continue;
        }
        status = mysql_pipe_take(run, sql, params, width, &sent.statement);
        if (status == STATUS_OK)
            status = mysql_pipe_send_with(run, &sent, params, width);
    }
    mem_free(params);
    mysql_pipe_drain(run);
    return run->status != STATUS_OK ? run->status : status;
}

/* Sends the rows from `first` up to `end`. */
static enum status send_rows(struct mysql_run *run, size_t index,
                             const struct db_sql *sql, const size_t *order,
                             size_t first, size_t end)
{
    struct db_queued item = run->queue[index];
    enum status status = STATUS_OK;
    struct db_session *session = run->session;
    bool arrays = binds_arrays(session);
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
static enum status merge_rows(struct mysql_run *run, size_t index,
                              struct db_sql sql, size_t *order)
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

enum status mysql_pipe_bulk(struct mysql_run *run, size_t index)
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
