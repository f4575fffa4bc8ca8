#include "feature/inbox/inbox_progress.h"

#include "base/hash.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>

#define ROW_NAME_SIZE 256

/* Builds the row's name. An inbox name that leaves no room for the suffix is
 * hashed. */
static const char *row_name(const char *inbox, char out[ROW_NAME_SIZE])
{
    if (snprintf(out, ROW_NAME_SIZE, "%s#read", inbox) >= ROW_NAME_SIZE)
        snprintf(out, ROW_NAME_SIZE, "%" PRIx64 "#read",
                 hash_fnv1a64(text_of(inbox)));
    return out;
}

enum status inbox_progress_write(const struct inbox_env *env, const char *inbox,
                                 int64_t read_through, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"inbox_name", DB_TEXT, DB_KEY}, {"received_at", DB_TIMESTAMP, DB_SET}};
    const struct db_table table = {env->names->table[TABLE_INBOX_STATE],
                                   columns, 2, DB_HOST};
    char name[ROW_NAME_SIZE];
    const struct db_value row[] = {db_string(row_name(inbox, name)),
                                   db_timestamp(read_through)};
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = db_queue_bulk(env->db, DB_UPSERT, &table, row, 1, -1, diag);
    return db_end(env->db, status, diag);
}

static enum status take_times(void *arg, struct db_rows *row, struct diag *diag)
{
    struct inbox_progress *progress = arg;

    (void)diag;
    progress->received_at = db_is_null(row, 0) ? 0 : db_get_timestamp(row, 0);
    progress->read_through = db_is_null(row, 1) ? 0 : db_get_timestamp(row, 1);
    return STATUS_OK;
}

enum status inbox_progress_read(const struct inbox_env *env, const char *inbox,
                                struct inbox_progress *progress,
                                struct diag *diag)
{
    char name[ROW_NAME_SIZE];
    const char *row = row_name(inbox, name);

    return db_rows_each(
        env->db, SQL(INBOX_STATE_TIMES, db_string(inbox), db_string(row)),
        take_times, progress, diag);
}
