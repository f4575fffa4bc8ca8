#include "feature/outbox/outbox_list.h"

#include "model/publish/outbox.h"
#include "sql_statements.h"

struct reading {
    struct arena *arena;
    struct outbox_rows *rows;
    size_t limit;
};

static const char *text_at(struct arena *arena, struct db_rows *row,
                           size_t column)
{
    return db_is_null(row, column)
               ? NULL
               : arena_string(arena, db_get_text(row, column));
}

static int64_t time_at(struct db_rows *row, size_t column)
{
    return db_is_null(row, column) ? 0 : db_get_timestamp(row, column);
}

struct outbox_row outbox_list_row(struct db_rows *row, struct arena *arena)
{
    return (struct outbox_row){
        .id = text_at(arena, row, 0),
        .route = text_at(arena, row, 1),
        .event_id = text_at(arena, row, 2),
        .type = text_at(arena, row, 3),
        .tenant_id = text_at(arena, row, 4),
        .execution_id = text_at(arena, row, 5),
        .correlation_id = text_at(arena, row, 6),
        .causation_id = text_at(arena, row, 7),
        .ordering_key = text_at(arena, row, 8),
        .metadata = text_at(arena, row, 9),
        .payload = text_at(arena, row, 10),
        .status = text_at(arena, row, 11),
        .attempts = db_get_int64(row, 12),
        .last_error = text_at(arena, row, 13),
        .occurred_at = time_at(row, 14),
        .created_at = time_at(row, 15),
        .available_at = time_at(row, 16),
        .published_at = time_at(row, 17),
    };
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *reading = arg;
    struct outbox_rows *rows = reading->rows;

    (void)diag;
    if (rows->count == reading->limit) {
        rows->more = true;
        return STATUS_OK;
    }
    rows->items = arena_grow(reading->arena, rows->items, rows->count,
                             sizeof(*rows->items));
    rows->items[rows->count++] = outbox_list_row(row, reading->arena);
    return STATUS_OK;
}

void outbox_filter_bind(const struct outbox_filter *filter,
                        struct db_value params[OUTBOX_FILTER_PARAMS])
{
    params[0] = db_string(filter->route);
    params[1] = db_string(filter->type);
    params[2] = db_string(filter->id);
    params[3] = db_string(filter->key);
    search_bind(&filter->search, params + 4);
    params[OUTBOX_FILTER_PARAMS - 1] = db_string(filter->status);
}

/* Returns the number of parameters. */
static size_t bind(const struct outbox_filter *filter, struct db_value *params)
{
    if (filter->from == NULL) {
        outbox_filter_bind(filter, params);
        return OUTBOX_FILTER_PARAMS;
    }
    params[0] = db_string(filter->from);
    params[1] = db_string(filter->route);
    params[2] = db_string(filter->row);
    params[3] = db_string(filter->status);
    params[4] = db_string(filter->search.text);
    return 5;
}

enum status outbox_list(struct db *db, const struct outbox_filter *filter,
                        size_t limit, bool payloads, struct arena *arena,
                        struct outbox_rows *rows, struct diag *diag)
{
    struct db_value params[OUTBOX_FILTER_PARAMS + 3];
    struct reading reading = {arena, rows, limit};
    size_t count = bind(filter, params);

    *rows = (struct outbox_rows){.count = 0};
    params[count++] = db_integer((int64_t)limit + 1);
    params[count++] = db_string(filter->after);
    if (filter->from == NULL)
        params[count++] = db_boolean(payloads);
    return db_rows_each(
        db,
        DB_BIND_N(filter->from != NULL ? SQL_CLAIMS_LIST : SQL_OUTBOX_LIST,
                  params, count),
        take_row, &reading, diag);
}

enum status outbox_list_total(struct db *db, const struct outbox_filter *filter,
                              bool delayed, int64_t *total, struct diag *diag)
{
    struct db_value params[OUTBOX_FILTER_PARAMS];
    size_t count = bind(filter, params);
    enum sql_statement statement = delayed ? SQL_OUTBOX_DELAY_MATCHES
                                           : SQL_OUTBOX_MATCHES;
    bool found;

    if (filter->from != NULL)
        statement = SQL_CLAIMS_MATCHES;
    return db_query_int64(db, DB_BIND_N(statement, params, count), total,
                          &found, diag);
}

enum status outbox_list_delayed(struct db *db,
                                const struct outbox_filter *filter,
                                size_t limit, bool payloads,
                                struct arena *arena, struct outbox_rows *rows,
                                struct diag *diag)
{
    struct db_value params[] = {
        [OUTBOX_FILTER_PARAMS] = db_integer((int64_t)limit + 1),
        db_string(filter->after),
        db_boolean(payloads),
        db_timestamp(filter->after_due)};

    outbox_filter_bind(filter, params);
    return db_rows_each(
        db, DB_BIND_N(SQL_OUTBOX_DELAY_LIST, params, OUTBOX_FILTER_PARAMS + 4),
        take_row, &(struct reading){arena, rows, limit}, diag);
}

struct outbox_pending outbox_list_counts(struct db_rows *row, size_t column)
{
    return (struct outbox_pending){
        .count = db_get_int64(row, column),
        .processing = db_get_int64(row, column + 1),
        .parked = db_get_int64(row, column + 2),
        .oldest_at = outbox_time(row, column + 3),
    };
}

struct counting {
    struct arena *arena;
    struct outbox_pending **items;
    size_t *count;
};

static enum status take_count(void *arg, struct db_rows *row, struct diag *diag)
{
    struct counting *counting = arg;
    struct outbox_pending pending = outbox_list_counts(row, 1);

    (void)diag;
    *counting->items = arena_grow(counting->arena, *counting->items,
                                  *counting->count, sizeof(**counting->items));
    pending.route = arena_string(counting->arena, db_get_text(row, 0));
    (*counting->items)[(*counting->count)++] = pending;
    return STATUS_OK;
}

enum status outbox_list_pending(struct db *db, struct arena *arena,
                                struct outbox_pending **items, size_t *count,
                                struct diag *diag)
{
    struct counting counting = {arena, items, count};

    *items = NULL;
    *count = 0;
    return db_rows_each(db, SQL(OUTBOX_PENDING), take_count, &counting, diag);
}
