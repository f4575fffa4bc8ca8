/* The reader for databases that have a driver. */
#include "store/source/source_reader.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/catalog.h"
#include "driver/db/url.h"
#include "sql_statements.h"
#include "store/source/source_linked.h"

#include <assert.h>
#include <stdio.h>

#define LOCK_WAIT_US (5 * CLOCK_SECOND)
/* A page of a large table without an index can take minutes. */
#define QUERY_LIMIT_US (300 * CLOCK_SECOND)

#define CELL_SIZE 40

struct driver_reader {
    struct db *db;
    bool owned;
    source_row_fn fn; /* of the running query */
    void *arg;
};

static struct text integer_text(int64_t value, char out[CELL_SIZE])
{
    uint64_t rest = value < 0 ? -(uint64_t)value : (uint64_t)value;
    char *at = out + CELL_SIZE;

    do {
        *--at = (char)('0' + rest % 10);
        rest /= 10;
    } while (rest > 0);
    if (value < 0)
        *--at = '-';
    return (struct text){at, (size_t)(out + CELL_SIZE - at)};
}

static struct text cell_of(struct db_rows *row, size_t column,
                           char out[CELL_SIZE])
{
    switch (db_column_type(row, column)) {
    case DB_NULL:
        return TEXT_NONE;
    case DB_INT64:
        return integer_text(db_get_int64(row, column), out);
    case DB_BOOL:
        return integer_text(db_get_bool(row, column), out);
    case DB_DOUBLE:
        (void)snprintf(out, CELL_SIZE, "%.17g", db_get_double(row, column));
        return text_of(out);
    case DB_TIMESTAMP:
        clock_format(db_get_timestamp(row, column), out);
        return text_of(out);
    default: /* the queries cast all other types to text */
        return db_get_text(row, column);
    }
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct driver_reader *reader = arg;
    struct text cells[SOURCE_READER_COLUMNS];
    char space[SOURCE_READER_COLUMNS][CELL_SIZE];
    size_t count = db_columns(row);

    assert(count <= SOURCE_READER_COLUMNS);
    for (size_t i = 0; i < count; i++)
        cells[i] = cell_of(row, i, space[i]);
    return reader->fn(reader->arg, cells, diag);
}

static enum status query(void *self, struct text text,
                         const struct db_value *params, size_t nparams,
                         source_row_fn fn, void *arg, struct diag *diag)
{
    struct driver_reader *reader = self;
    struct db_sql sql = db_sql_make(text, DB_HOST);

    sql.large = true;
    reader->fn = fn;
    reader->arg = arg;
    if (reader->owned)
        db_deadline(reader->db, clock_monotonic() + QUERY_LIMIT_US);
    return db_rows_each(reader->db, DB_BIND_N(&sql, params, nparams), take_row,
                        reader, diag);
}

static struct text catalog(void *self, enum source_query which)
{
    static const enum sql_statement statements[] = {
        [SOURCE_QUERY_COLUMNS] = SQL_SOURCE_COLUMNS,
        [SOURCE_QUERY_DRAWN] = SQL_SOURCE_DRAWN,
        [SOURCE_QUERY_SIBLINGS] = SQL_SOURCE_SIBLINGS,
        [SOURCE_QUERY_SEQUENCE] = SQL_SOURCE_SEQUENCE,
        [SOURCE_QUERY_HOLDERS] = SQL_SOURCE_HOLDERS,
        [SOURCE_QUERY_LINEAGE] = SQL_SOURCE_LINEAGE,
        [SOURCE_QUERY_OBSTACLES] = SQL_SOURCE_OBSTACLES,
        [SOURCE_QUERY_QUALIFIED] = SQL_SOURCE_QUALIFIED,
    };
    const struct driver_reader *reader = self;

    if (which >= SOURCE_QUERY_SEQUENCE &&
        (db_abilities(reader->db) & DB_CAN_SEQUENCE) == 0)
        return TEXT_NONE;
    return catalog_raw(db_dialect(reader->db), statements[which]);
}

static void close_reader(void *self)
{
    struct driver_reader *reader = self;

    if (reader->owned)
        db_close(reader->db);
    mem_free(reader);
}

/* A borrowed connection has no concurrent writer, and may be in a transaction
 * of its owner. */
static enum status begin(void *self, struct diag *diag)
{
    struct driver_reader *reader = self;

    if (!reader->owned)
        return STATUS_OK;
    db_deadline(reader->db, clock_monotonic() + QUERY_LIMIT_US);
    return db_begin_read(reader->db, diag);
}

static void end(void *self)
{
    struct driver_reader *reader = self;

    if (reader->owned)
        db_rollback(reader->db);
}

static const struct source_reader_ops driver_ops = {query, catalog,
                                                    close_reader, begin, end};

enum status source_reader_open(const struct source_place *place,
                               struct source_reader *reader, struct diag *diag)
{
    const struct db_options options = {
        .url = place->url,
        .busy_timeout = LOCK_WAIT_US,
        .read_only = true,
        .foreign = true,
        .no_prepare = place->no_prepare,
        .renewal = place->renewal,
    };
    struct db *db = place->db;
    struct driver_reader *self;
    enum status status;

    if (db == NULL && source_linked_accepts(place->url))
        return source_linked_open(place->url, reader, diag);
    status = db == NULL ? db_open(&options, &db, diag) : STATUS_OK;
    if (status != STATUS_OK)
        return status;
    self = mem_alloc(sizeof(*self));
    *self = (struct driver_reader){.db = db, .owned = place->db == NULL};
    *reader = (struct source_reader){
        .ops = &driver_ops,
        .self = self,
        .db = db,
        .limit = SOURCE_LIMIT,
        .one_writer = db_url_is_embedded(db_url_shown(db)),
    };
    return STATUS_OK;
}

void source_reader_close(struct source_reader *reader)
{
    if (reader->ops != NULL)
        reader->ops->close(reader->self);
    reader->ops = NULL;
}

bool source_reader_integer(struct text cell, int64_t *value)
{
    size_t first = cell.len > 0 && cell.data[0] == '-';
    int64_t number = 0;

    for (size_t i = first; i < cell.len; i++)
        if (cell.data[i] < '0' || cell.data[i] > '9' ||
            __builtin_mul_overflow(number, 10, &number) ||
            __builtin_add_overflow(number, cell.data[i] - '0', &number))
            return false;
    if (cell.len == first)
        return false;
    *value = first > 0 ? -number : number;
    return true;
}
