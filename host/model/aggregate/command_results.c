#include "model/aggregate/command_results.h"

#include "base/json.h"
#include "base/json_member.h"
#include "sql_statements.h"

enum { COLUMN_COUNT = 7 };

static const struct db_column COLUMNS[COLUMN_COUNT] = {
    {"id", DB_UUID, DB_KEY},           {"aggregate_type", DB_TEXT, DB_SET},
    {"aggregate_id", DB_TEXT, DB_SET}, {"name", DB_TEXT, DB_SET},
    {"outcome", DB_TEXT, DB_SET},      {"created_at", DB_TIMESTAMP, DB_SET},
    {"digest", DB_TEXT, DB_SET},
};

void command_result_print_event(struct text aggregate_type,
                                struct text aggregate_id, int64_t sequence,
                                struct buffer *out)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_text(out, &first, "aggregate_type", aggregate_type);
    json_member_text(out, &first, "aggregate_id", aggregate_id);
    json_member_int64(out, &first, "sequence", sequence);
    buffer_append_char(out, '}');
}

struct reading {
    struct arena *arena;
    struct command_result *result;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *reading = arg;
    struct command_result *result = reading->result;

    (void)diag;
    result->aggregate_type = arena_copy(reading->arena, db_get_text(row, 0));
    result->aggregate_id = arena_copy(reading->arena, db_get_text(row, 1));
    result->name = arena_copy(reading->arena, db_get_text(row, 2));
    result->outcome = arena_copy(reading->arena, db_get_text(row, 3));
    if (!db_is_null(row, 4))
        result->digest = arena_copy(reading->arena, db_get_text(row, 4));
    return STATUS_OK;
}

enum status command_result_read(struct db *db, struct arena *arena,
                                struct command_result *result,
                                struct diag *diag)
{
    const struct db_value params[] = {db_uuid(result->id)};
    struct reading reading = {arena, result};

    result->outcome = result->digest = TEXT_NONE;
    return db_rows_each(db, DB_BIND_ALL(SQL_COMMAND_RESULT_READ, params),
                        take_row, &reading, diag);
}

enum status command_result_write(struct db *db, const struct names *names,
                                 const struct command_result *results,
                                 size_t count, int64_t now_us,
                                 struct arena *arena, struct diag *diag)
{
    struct db_value *rows = arena_alloc(arena,
                                        count * COLUMN_COUNT * sizeof(*rows));
    struct db_table *table = arena_alloc(arena, sizeof(*table));

    *table = (struct db_table){
        .name = names->table[TABLE_COMMAND_RESULTS],
        .columns = COLUMNS,
        .ncolumns = COLUMN_COUNT,
        .origin = DB_HOST,
    };
    for (size_t i = 0; i < count; i++) {
        const struct command_result *result = &results[i];
        struct db_value *row = &rows[i * COLUMN_COUNT];

        row[0] = db_uuid(result->id);
        row[1] = db_text_value(result->aggregate_type);
        row[2] = db_text_value(result->aggregate_id);
        row[3] = db_text_value(result->name);
        row[4] = db_text_value(result->outcome);
        row[5] = db_timestamp(now_us);
        row[6] = db_text_value(result->digest);
    }
    return db_queue_bulk(db, DB_INSERT, table, rows, count, 0, diag);
}

enum status command_results_expire(struct db *db, int64_t before_us,
                                   int64_t limit, int64_t *deleted,
                                   struct diag *diag)
{
    return db_execute(
        db,
        SQL(COMMAND_RESULTS_EXPIRE, db_timestamp(before_us), db_integer(limit)),
        deleted, diag);
}
