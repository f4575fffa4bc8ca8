#include "engine/rows/hole.h"

#include "sql_statements.h"

static const struct db_column columns[] = {
    {"consumer_id", DB_UUID, DB_KEY},     {"source_name", DB_TEXT, DB_KEY},
    {"first_position", DB_INT64, DB_KEY}, {"partition_no", DB_INT64, DB_KEY},
    {"last_position", DB_INT64, DB_SET},  {"partition_set", DB_TEXT, DB_SET},
    {"passed_at", DB_TIMESTAMP, DB_SET},
};

#define COLUMNS     (sizeof(columns) / sizeof(columns[0]))
#define KEY_COLUMNS 4

struct hole_list {
    struct arena *arena;
    struct hole *holes;
    size_t count;
};

static enum status take_hole(void *arg, struct db_rows *row, struct diag *diag)
{
    struct hole_list *list = arg;

    (void)diag;
    list->holes = arena_grow(list->arena, list->holes, list->count,
                             sizeof(*list->holes));
    list->holes[list->count++] = (struct hole){
        .range = {db_get_int64(row, 0), db_get_int64(row, 1)},
        .partitions = arena_copy(list->arena, db_get_text(row, 2)),
        .passed_at = db_get_timestamp(row, 3),
    };
    return STATUS_OK;
}

enum status holes_read(const struct hole_owner *owner, size_t limit,
                       struct arena *arena, struct hole **holes, size_t *count,
                       struct diag *diag)
{
    struct hole_list list = {.arena = arena};
    enum status status = db_rows_each(
        owner->db,
        SQL(HOLE_LIST, db_string(owner->consumer_id), db_string(owner->source),
            db_integer((int64_t)limit)),
        take_hole, &list, diag);

    *holes = list.holes;
    *count = list.count;
    return status;
}

enum status holes_write(const struct hole_owner *owner, enum db_bulk what,
                        const struct hole *holes, size_t count,
                        struct arena *arena, struct diag *diag)
{
    const size_t width = what == DB_DELETE ? KEY_COLUMNS : COLUMNS;
    struct db_table *table;
    struct db_value *values;

    if (count == 0)
        return STATUS_OK;
    table = arena_alloc(arena, sizeof(*table));
    *table = (struct db_table){owner->names->table[TABLE_SOURCE_GAPS], columns,
                               width, DB_HOST};
    values = arena_alloc(arena, count * width * sizeof(*values));
    for (size_t i = 0; i < count; i++) {
        const struct hole *hole = &holes[i];
        const struct db_value row[COLUMNS] = {
            db_string(owner->consumer_id),
            db_string(owner->source),
            db_integer(hole->range.first),
            db_integer((int64_t)strspn(hole->partitions.data, "0")),
            db_integer(hole->range.last),
            db_text_value(hole->partitions),
            db_timestamp(hole->passed_at),
        };

        memcpy(values + i * width, row, width * sizeof(*row));
    }
    return db_queue_bulk(owner->db, what, table, values, count, -1, diag);
}

enum status holes_clear(const struct hole_owner *owner, int64_t through,
                        struct diag *diag)
{
    const struct db_value params[] = {db_string(owner->consumer_id),
                                      db_string(owner->source),
                                      db_integer(through)};

    if (topic_table_source(owner->source) == NULL)
        return STATUS_OK;
    return db_write(owner->db, DB_BIND_ALL(SQL_HOLE_CLEAR, params), diag);
}

enum status holes_move(struct db *db, const char *from, const char *to,
                       struct diag *diag)
{
    const struct db_value params[] = {db_string(from), db_string(to)};
    int64_t checkpoints = 0;
    bool found;
    enum status status = db_query_int64(db, SQL(HOLE_POSSIBLE, params[0]),
                                        &checkpoints, &found, diag);

    if (status != STATUS_OK || checkpoints == 0)
        return status;
    return db_execute(db,
                      DB_BIND_N(to != NULL ? SQL_HOLE_MOVE : SQL_HOLE_FORGET,
                                params, to != NULL ? 2 : 1),
                      NULL, diag);
}

bool holes_contain(const struct hole *holes, size_t count, int64_t position,
                   int partition)
{
    for (const struct hole *hole = holes; count-- > 0; hole++)
        if (position >= hole->range.first && position <= hole->range.last &&
            (size_t)partition < hole->partitions.len &&
            hole->partitions.data[partition] == '1')
            return true;
    return false;
}
