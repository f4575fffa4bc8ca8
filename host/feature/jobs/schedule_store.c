#include "feature/jobs/schedule_store.h"

#include "sql_statements.h"

static const struct db_column COLUMNS[] = {
    {"schedule_name", DB_TEXT, DB_KEY},  {"definition", DB_TEXT, DB_SET},
    {"application", DB_TEXT, DB_SET},    {"timing", DB_TEXT, DB_SET},
    {"event_type", DB_TEXT, DB_SET},     {"next_at", DB_TIMESTAMP, DB_SET},
    {"last_at", DB_TIMESTAMP, DB_SET},   {"seen_at", DB_TIMESTAMP, DB_SET},
    {"paused_at", DB_TIMESTAMP, DB_SET}, {"last_error", DB_TEXT, DB_SET},
    {"former_name", DB_TEXT, DB_SET},    {"attempts", DB_INT64, DB_SET},
};

#define COLUMN_COUNT (sizeof(COLUMNS) / sizeof(COLUMNS[0]))

struct reading {
    struct arena *arena;
    struct schedule_rows rows;
};

static int64_t get_time(struct db_rows *row, size_t column)
{
    return db_is_null(row, column) ? 0 : db_get_timestamp(row, column);
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;

    (void)diag;
    r->rows.items = arena_grow(r->arena, r->rows.items, r->rows.count,
                               sizeof(*r->rows.items));
    r->rows.items[r->rows.count++] = (struct schedule_row){
        .name = arena_string(r->arena, db_get_text(row, 0)),
        .definition = arena_string(r->arena, db_get_text(row, 1)),
        .application = arena_string(r->arena, db_get_text(row, 2)),
        .timing = arena_string(r->arena, db_get_text(row, 3)),
        .type = arena_string(r->arena, db_get_text(row, 4)),
        .next_at = get_time(row, 5),
        .last_at = get_time(row, 6),
        .seen_at = get_time(row, 7),
        .paused_at = get_time(row, 8),
        .error = arena_string(r->arena, db_get_text(row, 9)),
        .former_name = arena_string(r->arena, db_get_text(row, 10)),
        .attempts = db_get_int64(row, 11),
    };
    return STATUS_OK;
}

enum status schedule_store_list(const struct typed_env *env,
                                struct schedule_rows *rows, struct diag *diag)
{
    struct reading reading = {.arena = env->arena};
    enum status status = db_rows_each(env->db, SQL(SCHEDULE_LIST), take_row,
                                      &reading, diag);

    *rows = reading.rows;
    return status;
}

struct schedule_row *schedule_store_find(const struct schedule_rows *rows,
                                         const char *name)
{
    for (size_t i = 0; i < rows->count; i++)
        if (strcmp(rows->items[i].name, name) == 0)
            return &rows->items[i];
    for (size_t i = 0; i < rows->count; i++)
        if (rows->items[i].former_name != NULL &&
            strcmp(rows->items[i].former_name, name) == 0)
            return &rows->items[i];
    return NULL;
}

enum status schedule_store_lock(const struct typed_env *env, const char *name,
                                bool waits, struct schedule_row **row,
                                struct diag *diag)
{
    struct reading reading = {.arena = env->arena};
    const enum status status = db_rows_each(
        env->db,
        DB_BIND(waits ? SQL_SCHEDULE_LOCK : SQL_SCHEDULE_TAKE, db_string(name)),
        take_row, &reading, diag);
    *row = status == STATUS_OK ? reading.rows.items : NULL;
    return status;
}

static struct db_value time_value(int64_t time)
{
    return time != 0 ? db_timestamp(time) : db_null();
}

enum status schedule_store_write(const struct typed_env *env, enum db_bulk how,
                                 const struct schedule_row *row,
                                 struct diag *diag)
{
    const struct db_value values[COLUMN_COUNT] = {
        db_string(row->name),        db_string(row->definition),
        db_string(row->application), db_string(row->timing),
        db_string(row->type),        db_timestamp(row->next_at),
        time_value(row->last_at),    db_timestamp(row->seen_at),
        time_value(row->paused_at),  db_string(row->error),
        db_string(row->former_name), db_integer(row->attempts),
    };
    struct db_table *table = arena_alloc(env->arena, sizeof(*table));
    struct db_value *kept = arena_alloc(env->arena, sizeof(values));

    memcpy(kept, values, sizeof(values));
    *table = (struct db_table){env->names->table[TABLE_SCHEDULES], COLUMNS,
                               how == DB_DELETE ? 1 : COLUMN_COUNT, DB_HOST};
    return db_queue_bulk(env->db, how, table, kept, 1, -1, diag);
}
