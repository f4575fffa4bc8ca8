#include "store/topic/events/append_call.h"

#include "base/hash.h"
#include "driver/db/db_vouch.h"
#include "driver/db/db_yield.h"
#include "sql_statements.h"
#include "store/schema/keys.h"
#include "store/topic/events/capture.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/notify.h"

#include <assert.h>

static enum status check_all(struct append_call *call, struct diag *diag)
{
    for (size_t i = 0; i < call->count; i++) {
        const struct append_event *event = &call->events[i];
        int64_t limit = call->options->payload_limit;
        enum status status = call->store != NULL
                                 ? append_check(event, limit, diag)
                                 : capture_check(event, limit, diag);

        if (status != STATUS_OK) {
            *call->bad = i;
            return status;
        }
    }
    return STATUS_OK;
}

static void start_items(struct append_call *call)
{
    call->items = arena_alloc(&call->topic->scratch,
                              call->count * sizeof(*call->items));
    for (size_t i = 0; i < call->count; i++) {
        call->items[i] = (struct append_item){.same_as = APPEND_NOWHERE};
        call->results[i] = (struct append_result){
            .id = call->events[i].id,
            .occurred_at = append_time(call, &call->events[i])};
    }
}

static struct uuid new_id(const struct append_options *options, uint64_t tail)
{
    struct uuid id = uuid_v7(options->ids, options->now_us);

    for (size_t i = 0; tail != 0 && i < 7; i++)
        id.bytes[sizeof(id.bytes) - 1 - i] = (uint8_t)(tail >> 8 * i);
    return id;
}

void append_choose_id(struct append_event *event, struct uuid_source *ids,
                      int64_t now_us)
{
    const struct append_options options = {.ids = ids, .now_us = now_us};

    if (!event->has_id)
        event->id = new_id(&options, event->id_tail);
    event->id_chosen = true;
}

static void give_ids(struct append_call *call)
{
    for (size_t i = 0; i < call->count; i++) {
        if (!append_is_new(&call->items[i]))
            continue;
        call->nnew++;
        if (!call->events[i].has_id && !call->events[i].id_chosen)
            call->results[i].id = new_id(call->options,
                                         call->events[i].id_tail);
    }
}

/* Assigns positions from the ranges in `rows` to the new events, in call
 * order. */
static enum status hand_out(struct append_call *call, struct db_rows *rows,
                            struct diag *diag)
{
    int64_t position = 0;
    int64_t left = 0;

    for (size_t i = 0; i < call->count; i++) {
        if (!append_is_new(&call->items[i]))
            continue;
        if (left == 0) {
            bool more;
            enum status status = db_next(rows, &more, diag);

            if (status != STATUS_OK)
                return status;
            if (!more)
                return diag_set(diag, STATUS_PERMANENT,
                                "the position counter of topic %s has no row; "
                                "run `moontide schema upgrade`",
                                topic_name(call->topic));
            position = db_get_int64(rows, 0);
            /* A range without a length covers all events. */
            left = db_columns(rows) > 1 ? db_get_int64(rows, 1) : INT64_MAX;
        }
        call->results[i].position = position++;
        left--;
    }
    return STATUS_OK;
}

/* In a restored older copy of the database, the counter would assign positions
 * below the mark, which consumers have passed. Those events would never be
 * applied, and nothing would reveal it once the counter passed the mark. */
static enum status check_mark(struct append_call *call, struct diag *diag)
{
    struct topic *topic = call->topic;
    struct high_water_mark mark;
    enum status status;

    if (topic->mark_checked)
        return STATUS_OK;
    status = high_water_mark_read(call->db, topic_name(topic), &mark, diag);
    if (status == STATUS_OK)
        status = high_water_mark_check(topic_name(topic), &mark, diag);
    topic->mark_checked = status == STATUS_OK;
    return status;
}

static enum status advance_counter(struct append_call *call, struct diag *diag)
{
    const struct db_value params[] = {db_integer((int64_t)call->nnew),
                                      db_integer(call->counter)};
    enum status status = db_yield_counter(call->db, true, diag);

    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < call->count; i++)
        if (append_is_new(&call->items[i]))
            call->results[i].position = ++call->counter;
    return db_queue(call->db, DB_BIND_ALL(SQL_APPEND_COUNTER_ADVANCE, params),
                    1, -1, diag);
}

enum status append_call_draw(struct append_call *call, struct diag *diag)
{
    struct db_value params[] = {db_integer((int64_t)call->nnew)};
    struct db_rows *rows;
    enum status status = db_yield_counter(call->db, false, diag);

    if (status == STATUS_OK)
        status = db_query(call->db,
                          DB_BIND_ALL(&call->topic->positions, params), &rows,
                          diag);
    if (status != STATUS_OK)
        return status;
    status = hand_out(call, rows, diag);
    db_rows_close(rows);
    /* Only the event store has streams that another transaction can lock. */
    return status == STATUS_OK
               ? db_yield_counter(call->db, call->store != NULL, diag)
               : status;
}

/* Messages without a key need no order, so they are partitioned by their id. */
static int partition_of(const struct append_call *call, size_t index)
{
    struct text key = call->events[index].key;

    if (key.data == NULL)
        key = append_id_text(&call->topic->scratch, &call->results[index].id);
    return hash_partition(key, call->topic->partitions);
}

static void fill_row(const struct append_call *call, size_t index,
                     struct db_value *row)
{
    const struct append_event *event = &call->events[index];
    const struct append_result *result = &call->results[index];

    row[TOPIC_ID] = db_uuid(result->id);
    row[TOPIC_TYPE] = db_text_value(event->type);
    row[TOPIC_REVISION] = db_integer(event->revision);
    row[TOPIC_PAYLOAD] = db_text_value(event->payload);
    row[TOPIC_METADATA] = db_text_value(event->metadata);
    row[TOPIC_OCCURRED_AT] = db_timestamp(append_time(call, event));
    row[TOPIC_POSITION] = db_integer(result->position);
    if (call->store == NULL) {
        row[TOPIC_PARTITION] = db_integer(partition_of(call, index));
        row[CAPTURE_KEY] = db_text_value(event->key);
        return;
    }
    row[TOPIC_PARTITION] = db_integer(
        call->streams[call->items[index].stream].partition);
    row[EVENT_AGGREGATE_TYPE] = db_text_value(event->aggregate_type);
    row[EVENT_AGGREGATE_ID] = db_text_value(event->aggregate_id);
    row[EVENT_SEQUENCE] = db_integer(result->sequence);
}

static size_t table_of(const struct append_call *call, size_t index)
{
    return call->store == NULL ? 0
                               : call->streams[call->items[index].stream].table;
}

/* Checks the table's unique keys, which are the only way to detect a concurrent
 * writer. A failed check is repeated on the next append, so adding the key
 * needs no restart. */
static enum status check_keys(struct append_call *call, struct diag *diag)
{
    struct keys keys = KEYS_EMPTY;
    bool was_read = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < call->count; i++) {
        struct topic_table *table;

        if (!append_is_new(&call->items[i]))
            continue;
        table = &call->topic->tables[table_of(call, i)];
        if (table->keys_checked || db_vouch_holds(call->db))
            continue;
        if (!was_read)
            status = keys_read(call->db, &keys, diag);
        was_read = true;
        if (status == STATUS_OK)
            status = keys_check(&keys, table->name, call->topic->kind->table,
                                diag);
        table->keys_checked = status == STATUS_OK;
    }
    keys_free(&keys);
    /* Return CONFIG: REFUSED would blame the event, which on_error could then
     * skip. */
    if (status == STATUS_REFUSED)
        status = diag->status = STATUS_CONFIG;
    return status;
}

/* Queues the new events of one table and advances *rows past the used
 * values. */
static enum status insert(struct append_call *call, size_t table,
                          struct db_value **rows, struct diag *diag)
{
    const size_t width = call->topic->kind->ncolumns;
    struct db_value *first = *rows;
    size_t nrows = 0;

    for (size_t i = 0; i < call->count; i++) {
        if (!append_is_new(&call->items[i]) || table_of(call, i) != table)
            continue;
        fill_row(call, i, first + nrows * width);
        nrows++;
    }
    *rows = first + nrows * width;
    if (nrows == 0)
        return STATUS_OK;
    return db_queue_bulk(call->db, DB_INSERT, &call->topic->tables[table].rows,
                         first, nrows, 0, diag);
}

/* Streams and ids were checked earlier, so a unique violation means that
 * another writer came in between. The retry will see its events. */
enum status append_call_lost_race(const struct append_call *call,
                                  struct diag *diag)
{
    struct diag clash = *diag;

    return diag_set(diag, STATUS_CONFLICT,
                    "another writer %s at the same time (%s); run the "
                    "transaction again",
                    call->store != NULL ? "appended to the same stream"
                                        : "emitted an event with the same id",
                    clash.constraint);
}

enum status append_call_queue(struct append_call *call, struct diag *diag)
{
    struct topic *topic = call->topic;
    struct db_value *rows = arena_alloc(
        &topic->scratch, call->nnew * topic->kind->ncolumns * sizeof(*rows));
    enum status status = STATUS_OK;

    for (size_t t = 0; status == STATUS_OK && t < topic->ntables; t++)
        status = insert(call, t, &rows, diag);
    return status;
}

static enum status insert_all(struct append_call *call, struct diag *diag)
{
    enum status status = append_call_queue(call, diag);

    if (status == STATUS_OK && call->options->notify)
        status = notify_send(call->db, diag);
    if (status != STATUS_OK)
        return status;
    status = db_flush(call->db, NULL, diag);
    return status == STATUS_UNIQUE ? append_call_lost_race(call, diag) : status;
}

/* An event that repeats an earlier event of the same call gets that event's
 * result. */
static void share_results(struct append_call *call)
{
    for (size_t i = 0; i < call->count; i++) {
        size_t same_as = call->items[i].same_as;

        if (same_as == APPEND_NOWHERE)
            continue;
        call->results[i] = call->results[same_as];
        call->results[i].repeated = true;
    }
}

enum status append_call_begin(struct append_call *call, struct diag *diag)
{
    enum status status;

    assert(db_in_transaction(call->db));
    *call->bad = call->count;
    arena_reset(&call->topic->scratch);
    status = check_all(call, diag);
    if (status != STATUS_OK)
        return status;
    start_items(call);
    status = append_repeat_find(call, diag);
    if (status == STATUS_OK)
        give_ids(call);
    return status;
}

enum status append_call_check(struct append_call *call, struct diag *diag)
{
    enum status status = check_mark(call, diag);

    return status == STATUS_OK ? check_keys(call, diag) : status;
}

enum status append_call_write(struct append_call *call, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (call->nnew > 0)
        status = append_call_check(call, diag);
    if (status == STATUS_OK && call->nnew > 0)
        status = call->counter > 0 ? advance_counter(call, diag)
                                   : append_call_draw(call, diag);
    if (status == STATUS_OK && call->nnew > 0)
        status = insert_all(call, diag);
    if (status == STATUS_OK)
        share_results(call);
    return status;
}
