#include "feature/inbox/inbox_state.h"

#include "sql_statements.h"

enum { COLUMN_COUNT = 2 + INBOX_OUTCOMES };

enum status inbox_state_count(const struct inbox_env *env,
                              const struct inbox_batch *batch, int64_t now_us,
                              struct diag *diag)
{
    static const struct db_column columns[COLUMN_COUNT] = {
        {"inbox_name", DB_TEXT, DB_KEY},
        {"received_at", DB_TIMESTAMP, DB_SET},
        {"stored_count", DB_INT64, DB_ADD},
        {"duplicate_count", DB_INT64, DB_ADD},
        {"expired_count", DB_INT64, DB_ADD},
        {"ignored_count", DB_INT64, DB_ADD},
        {"refused_count", DB_INT64, DB_ADD},
    };
    struct db_table *table = arena_alloc(batch->arena, sizeof(*table));
    struct db_value *row = arena_alloc(batch->arena,
                                       COLUMN_COUNT * sizeof(*row));

    *table = (struct db_table){env->names->table[TABLE_INBOX_STATE], columns,
                               COLUMN_COUNT, DB_HOST};
    row[0] = db_string(batch->inbox->stored_as);
    row[1] = db_timestamp(now_us);
    for (int i = 0; i < INBOX_OUTCOMES; i++)
        row[2 + i] = db_integer(0);
    for (size_t i = 0; i < batch->taken; i++)
        row[2 + batch->items[i].outcome].as.integer++;
    return db_queue_bulk(env->db, DB_UPSERT, table, row, 1, -1, diag);
}

enum status inbox_state_report(const struct inbox_env *env, const char *inbox,
                               const char *error, struct diag *diag)
{
    static const struct db_column columns[] = {{"inbox_name", DB_TEXT, DB_KEY},
                                               {"last_error", DB_TEXT, DB_SET}};
    const struct db_table table = {env->names->table[TABLE_INBOX_STATE],
                                   columns, 2, DB_HOST};
    const struct db_value row[] = {db_string(inbox), db_string(error)};
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = db_queue_bulk(env->db, DB_UPSERT, &table, row, 1, -1, diag);
    return db_end(env->db, status, diag);
}

struct reading {
    struct arena *arena;
    struct inbox_state *state;
};

static enum status on_state(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct inbox_state *state = reading->state;

    (void)diag;
    state->dead_letters = db_get_int64(row, 0);
    if (!db_is_null(row, 1))
        state->received_at = db_get_timestamp(row, 1);
    if (!db_is_null(row, 2))
        state->error = arena_string(reading->arena, db_get_text(row, 2));
    for (size_t i = 0; i < INBOX_OUTCOMES; i++)
        state->counts[i] = db_get_int64(row, 3 + i);
    return STATUS_OK;
}

static enum status on_gaps(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;

    (void)diag;
    reading->state->gaps = db_get_int64(row, 0);
    if (!db_is_null(row, 1))
        reading->state->gap = arena_string(reading->arena, db_get_text(row, 1));
    return STATUS_OK;
}

enum status inbox_state_read(const struct inbox_env *env, struct arena *arena,
                             struct inbox_state *state, struct diag *diag)
{
    const struct db_value param = db_string(state->stored_as);
    struct reading reading = {arena, state};
    enum status status = db_rows_each(env->db, SQL(INBOX_STATE_READ, param),
                                      on_state, &reading, diag);

    if (status == STATUS_OK && state->dead_letters > 0)
        status = db_rows_each(env->db, SQL(INBOX_GAPS_READ, param), on_gaps,
                              &reading, diag);
    if (status == STATUS_OK)
        status = inbox_source_read(env, state->stored_as, &state->source, diag);
    return status;
}
