#include "store/topic/events/append_call.h"
#include "store/topic/events/event_store_parts.h"

#include "base/hash.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/notify.h"

/* The general steps take three round trips for any number of events. */
#define EVENTS_MAX 2

/* Returns the sequence number that the event must get, or -1. */
static int64_t sequence_of(const struct append_event *event)
{
    if (event->expect == APPEND_NONE)
        return 0;
    return event->expect == APPEND_AT && event->expected >= 0 &&
                   event->expected < INT64_MAX - EVENTS_MAX
               ? event->expected + 1
               : -1;
}

static bool suits(const struct append_call *call, size_t table)
{
    const struct append_event *first = call->events;

    if ((db_abilities(call->db) & DB_CAN_SEQUENCE) == 0 ||
        call->count > EVENTS_MAX || call->nnew < call->count ||
        !call->topic->mark_checked ||
        !call->topic->tables[table].keys_checked ||
        (sequence_of(first) < 0 &&
         (first->expect != APPEND_ANY || call->count > 1)))
        return false;
    for (const struct append_event *e = first; e < first + call->count; e++)
        if (sequence_of(e) != sequence_of(first) + (e - first) ||
            !text_equal(e->aggregate_type, first->aggregate_type) ||
            !text_equal(e->aggregate_id, first->aggregate_id) ||
            text_equal(e->type, TEXT_LITERAL(MESSAGE_CLOSED)))
            return false;
    return true;
}

static enum status take_result(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct append_result *result = arg;

    (void)diag;
    if (db_is_null(row, 0))
        return STATUS_OK;
    result->position = db_get_int64(row, 0);
    result->sequence = db_get_int64(row, 1);
    return STATUS_OK;
}

static enum status insert(struct append_call *call,
                          const struct stream_sql *sql, size_t index,
                          bool *added, struct diag *diag)
{
    const struct append_event *event = &call->events[index];
    struct append_result *result = &call->results[index];
    const struct db_value params[] = {
        db_uuid(result->id),
        db_text_value(event->type),
        db_integer(event->revision),
        db_text_value(event->payload),
        db_text_value(event->metadata),
        db_timestamp(append_time(call, event)),
        db_integer(
            hash_partition(event->aggregate_id, call->topic->partitions)),
        db_text_value(event->aggregate_type),
        db_text_value(event->aggregate_id),
    };
    const struct db_value stream[] = {
        db_text_value(event->aggregate_type),
        db_text_value(event->aggregate_id),
        db_integer(sequence_of(event)),
        db_string(MESSAGE_CLOSED),
    };
    enum status status;

    result->sequence = -1;
    status = db_queue_query(call->db, DB_BIND_ALL(&sql->next, stream),
                            take_result, result, -1, diag);
    if (status == STATUS_OK)
        status = db_execute(call->db, DB_BIND_ALL(&sql->insert, params), NULL,
                            diag);
    *added = result->sequence >= 0;
    if (status == STATUS_OK && !*added && index > 0)
        return diag_set(diag, STATUS_CONFLICT,
                        "another writer appended to the same stream at the "
                        "same time; run the transaction again");
    return status == STATUS_UNIQUE ? append_call_lost_race(call, diag) : status;
}

enum status append_next(struct append_call *call, bool *done, struct diag *diag)
{
    const size_t table = topic_table_of(call->topic,
                                        call->events->aggregate_type);
    struct stream_sql *sql = &call->store->streams[table];
    enum status status = STATUS_OK;

    *done = suits(call, table);
    if (*done && sql->next_text.len == 0)
        status = topic_statement(call->topic, table, SQL_APPEND_NEXT,
                                 &sql->next_text, &sql->next, diag);
    if (status == STATUS_OK && *done && sql->insert_text.len == 0)
        status = topic_statement(call->topic, table, SQL_APPEND_NEXT_INSERT,
                                 &sql->insert_text, &sql->insert, diag);
    for (size_t i = 0; status == STATUS_OK && *done && i < call->count; i++)
        status = insert(call, sql, i, done, diag);
    if (status == STATUS_OK && *done && call->options->notify)
        status = notify_send(call->db, diag);
    return status;
}
