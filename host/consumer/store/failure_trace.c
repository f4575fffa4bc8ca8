#include "consumer/store/failure_trace.h"

#include "base/hash.h"
#include "base/map.h"
#include "sql_statements.h"

enum {
    COLUMN_POSITION,
    COLUMN_CONSUMER,
    COLUMN_SOURCE,
    COLUMN_PARTITION,
    COLUMN_KEY_HASH,
    COLUMN_REASON_HASH,
    COLUMN_TRACE,
    COLUMNS,
};

static const struct db_column columns[COLUMNS] = {
    [COLUMN_POSITION] = {"message_position", DB_INT64, DB_KEY},
    [COLUMN_CONSUMER] = {"consumer_id", DB_TEXT, DB_KEY},
    [COLUMN_SOURCE] = {"source_name", DB_TEXT, DB_KEY},
    [COLUMN_PARTITION] = {"partition_no", DB_INT64, DB_KEY},
    [COLUMN_KEY_HASH] = {"key_hash", DB_INT64, DB_KEY},
    [COLUMN_REASON_HASH] = {"reason_hash", DB_INT64, DB_SET},
    [COLUMN_TRACE] = {"stack_trace", DB_TEXT, DB_SET},
};

static int64_t hash_of(struct text text)
{
    return (int64_t)hash_fnv1a64(text.data != NULL ? text : TEXT_LITERAL(""));
}

enum status failure_trace_write(struct db *db, const struct names *names,
                                const char *consumer_id, const char *source,
                                const struct undelivered_entry *entries,
                                size_t count, struct arena *arena,
                                struct diag *diag)
{
    struct db_value *values = NULL;
    struct db_table *table;
    size_t rows = 0;

    for (const struct undelivered_entry *e = entries; count > 0; e++, count--) {
        struct db_value *v;

        if (e->failure == NULL || e->failure->trace[0] == '\0')
            continue;
        if (values == NULL)
            values = arena_alloc(arena, count * COLUMNS * sizeof(*values));
        v = values + rows++ * COLUMNS;
        v[COLUMN_POSITION] = db_integer(e->message->position);
        v[COLUMN_CONSUMER] = db_string(consumer_id);
        v[COLUMN_SOURCE] = db_string(source);
        v[COLUMN_PARTITION] = db_integer(e->partition);
        v[COLUMN_KEY_HASH] = db_integer(hash_of(e->key));
        v[COLUMN_REASON_HASH] = db_integer(
            hash_of(text_of(e->failure->reason)));
        v[COLUMN_TRACE] = db_string(e->failure->trace);
    }
    if (rows == 0)
        return STATUS_OK;
    table = arena_alloc(arena, sizeof(*table));
    *table = (struct db_table){
        .name = names->table[TABLE_FAILURE_TRACES],
        .columns = columns,
        .ncolumns = COLUMNS,
        .origin = DB_HOST,
    };
    return db_queue_bulk(db, DB_UPSERT, table, values, rows, -1, diag);
}

struct reading {
    struct letters *letters;
    struct map by_row; /* row id -> index of its dead letter */
    struct arena *arena;
};

static enum status take_trace(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    int64_t at = map_get(&r->by_row, db_get_text(row, 0));

    (void)diag;
    if (at != MAP_ABSENT &&
        db_get_int64(row, 1) == hash_of(text_of(r->letters->items[at].reason)))
        r->letters->items[at].trace = arena_string(r->arena,
                                                   db_get_text(row, 2));
    return STATUS_OK;
}

enum status failure_trace_read(struct db *db, const struct catalog *catalog,
                               struct letters *letters, struct arena *arena,
                               struct diag *diag)
{
    struct reading r = {letters, MAP_EMPTY, arena};
    struct text *ids = NULL;
    struct db_value param;
    enum status status;
    bool added;

    for (size_t i = 0; i < letters->count; i++) {
        const struct letter *l = &letters->items[i];

        for (size_t k = 0; l->reason != NULL && k < l->nrows; k++) {
            ids = arena_grow(arena, ids, r.by_row.count, sizeof(*ids));
            ids[r.by_row.count] = text_of(l->rows[k].id);
            map_put(&r.by_row, text_of(l->rows[k].id), (int64_t)i, &added);
        }
    }
    if (ids == NULL)
        return STATUS_OK;
    param = db_texts(ids, r.by_row.count);
    status = db_rows_each(db, catalog_sql(catalog, SQL_FAILURE_TRACE_READ),
                          &param, 1, take_trace, &r, diag);
    map_free(&r.by_row);
    return status;
}

enum status failure_trace_sweep(struct db *db, const struct catalog *catalog,
                                int64_t *after, int64_t limit,
                                struct diag *diag)
{
    struct db_value params[] = {db_integer(*after), db_integer(limit)};
    int64_t through = 0;
    bool found = false;
    enum status status = db_query_int64(
        db, catalog_sql(catalog, SQL_FAILURE_TRACE_PAGE), params, 2, &through,
        &found, diag);

    params[1] = db_integer(through);
    if (status == STATUS_OK && through > 0)
        status = db_execute(db, catalog_sql(catalog, SQL_FAILURE_TRACE_SWEEP),
                            params, 2, NULL, diag);
    if (status == STATUS_OK)
        *after = through;
    return status;
}
