/* The consumers that compaction waits for; see store/topic/models/compaction.h.
 */
#include "store/topic/models/compaction.h"

#include "sql_statements.h"

/* The prefix of the row that marks a holding consumer. */
#define READER "reader:"

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct compaction_holder *holder = arg;

    (void)diag;
    holder->found = true;
    buffer_append_text(&holder->type, db_get_text(row, 0));
    buffer_append_text(&holder->name, db_get_text(row, 1));
    holder->position = db_get_int64(row, 2);
    return STATUS_OK;
}

enum status compaction_slowest(struct db *db, struct text source,
                               struct compaction_holder *holder,
                               struct diag *diag)
{
    const struct db_value param = db_text_value(source);

    *holder = (struct compaction_holder){.found = false};
    return db_rows_each(db, SQL(COMPACTION_SLOWEST, param), take_holder, holder,
                        diag);
}

void compaction_holder_free(struct compaction_holder *holder)
{
    buffer_free(&holder->type);
    buffer_free(&holder->name);
}

enum status compaction_hold(struct db *db, struct text source,
                            struct compaction_holder *holder, struct diag *diag)
{
    const struct db_value param = db_text_value(source);

    *holder = (struct compaction_holder){.found = false};
    return db_rows_each(db, SQL(COMPACTION_HOLD, param), take_holder, holder,
                        diag);
}

enum status compaction_hold_take(struct db *db, const struct names *names,
                                 const char *consumer_id, const char *source,
                                 struct diag *diag)
{
    /* Adding to a row creates or locks it. Galera ignores a write that changes
     * nothing, so the topic's row gets 1, and then -1. */
    static const struct db_column columns[] = {
        {"topic_name", DB_TEXT, DB_KEY},
        {"compacted_through", DB_INT64, DB_ADD}};
    const struct db_table table = {names->table[TABLE_TOPIC_COMPACTION],
                                   columns, 2, DB_HOST};
    struct db_value rows[] = {db_string(source), db_integer(1),
                              db_null(),         db_integer(0),
                              db_string(source), db_integer(-1)};
    struct buffer marker = BUFFER_EMPTY;
    enum status status;

    buffer_printf(&marker, READER "%s", consumer_id);
    rows[2] = db_string(marker.data);
    status = db_queue_bulk(db, DB_UPSERT, &table, rows, 2, -1, diag);
    if (status == STATUS_OK)
        status = db_queue_bulk(db, DB_UPSERT, &table, rows + 4, 1, -1, diag);
    if (status == STATUS_OK)
        status = db_flush(db, NULL, diag);
    buffer_free(&marker);
    return status;
}

enum status compaction_hold_exists(struct db *db, const char *consumer_id,
                                   bool *exists, struct diag *diag)
{
    struct buffer marker = BUFFER_EMPTY;
    struct db_value param;
    int64_t unused;
    enum status status;

    buffer_printf(&marker, READER "%s", consumer_id);
    param = db_string(marker.data);
    status = db_query_int64(db, SQL(COMPACTION_POSITION, param), &unused,
                            exists, diag);
    buffer_free(&marker);
    return status;
}
