#include "store/topic/events/closed_streams.h"

#include "base/refusal.h"
#include "sql_statements.h"
#include "store/topic/events/append_call.h"
#include "store/topic/events/event_store_parts.h"

static enum status note_row(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)row;
    (void)diag;
    *(bool *)arg = true;
    return STATUS_OK;
}

enum status closed_streams_is_closable(struct db *db,
                                       struct text aggregate_type,
                                       bool *closable, struct diag *diag)
{
    const struct db_value params[] = {db_string(CLOSED_STREAMS_KIND),
                                      db_text_value(aggregate_type),
                                      db_string("")};

    *closable = false;
    return db_rows_each(db, DB_BIND_ALL(SQL_STATE_GET, params), note_row,
                        closable, diag);
}

enum status closed_streams_allow(struct event_store *store,
                                 const struct state_table *state,
                                 const char *aggregate_type, struct diag *diag)
{
    const struct db_value type = db_string(aggregate_type);
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status = state_table_put(state, CLOSED_STREAMS_KIND,
                                         aggregate_type, "", "", diag);

    if (status == STATUS_OK)
        status = topic_statement(
            &store->topic,
            topic_table_of(&store->topic, text_of(aggregate_type)),
            SQL_CLOSED_STREAMS_FILL, &text, &sql, diag);
    if (status == STATUS_OK)
        status = db_execute(state->db, DB_BIND(&sql, type), NULL, diag);
    buffer_free(&text);
    return status;
}

enum status closed_streams_refuse(struct text aggregate_type,
                                  struct text aggregate_id, struct diag *diag)
{
    diag_set(diag, STATUS_REFUSED,
             "stream " TEXT_FORMAT " \"" TEXT_FORMAT
             "\" is closed and cannot be reopened; use a new id",
             TEXT_ARGS(aggregate_type), TEXT_ARGS(aggregate_id));
    return refusal_set(diag, REFUSAL_CLOSED);
}

enum status append_closing_list(struct append_call *call, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"global_position", DB_INT64, DB_KEY},
        {"aggregate_type", DB_TEXT, DB_SET},
        {"aggregate_id", DB_TEXT, DB_SET},
        {"closed_at", DB_TIMESTAMP, DB_SET},
    };
    const struct db_table table = {
        call->topic->tables->fill[TABLE_CLOSED_STREAMS].value, columns, 4,
        DB_HOST};
    struct db_value *rows = NULL;
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < call->count; i++) {
        const struct append_event *event = &call->events[i];
        struct db_value *row;

        if (!call->items[i].closes)
            continue;
        rows = arena_grow(&call->topic->scratch, rows, count,
                          4 * sizeof(*rows));
        row = rows + 4 * count++;
        row[0] = db_integer(call->results[i].position);
        row[1] = db_text_value(event->aggregate_type);
        row[2] = db_text_value(event->aggregate_id);
        row[3] = db_timestamp(append_time(call, event));
    }
    if (count == 0)
        return STATUS_OK;
    status = db_queue_bulk(call->db, DB_INSERT, &table, rows, count, 0, diag);
    return status == STATUS_OK ? db_flush(call->db, NULL, diag) : status;
}
