#include "store/topic/events/append_queue.h"

#include "base/json.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/events/append_call.h"
#include "store/topic/events/event_store_parts.h"
#include "store/topic/notify.h"

#include <inttypes.h>

bool append_queue_takes(const struct event_store *store, const struct db *db,
                        const struct append_event *events, size_t count)
{
    if ((db_abilities(db) & DB_CAN_MANY_HOSTS) == 0)
        return false;
    for (const struct append_event *e = events; e < events + count; e++)
        if (e->expect == APPEND_ANY || e->has_id ||
            text_equal(e->type, TEXT_LITERAL(MESSAGE_CLOSED)) ||
            topic_table_of(&store->topic, e->aggregate_type) !=
                topic_table_of(&store->topic, events->aggregate_type))
            return false;
    return count > 0;
}

static enum status queue_statement(struct append_call *call,
                                   enum sql_statement statement,
                                   const struct db_value *params,
                                   size_t nparams, db_row_fn fn, void *arg,
                                   struct diag *diag)
{
    const size_t table = call->streams->table;
    struct stream_sql *sql = &call->store->streams[table];
    enum status status = STATUS_OK;

    if (sql->check_text.len == 0)
        status = topic_statement(call->topic, table, statement,
                                 &sql->check_text, &sql->check, diag);
    if (status != STATUS_OK)
        return status;
    return db_queue_query(call->db, DB_BIND_N(&sql->check, params, nparams), fn,
                          arg, -1, diag);
}

static enum status take_position(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    int64_t **positions = arg;

    (void)diag;
    if (positions != NULL)
        *positions[db_get_int64(row, 0)] = db_get_int64(row, 1);
    return STATUS_OK;
}

static enum status queue_with_sequence(struct append_call *call,
                                       int64_t **positions, struct diag *diag)
{
    enum { ID, TYPE, PAYLOAD, METADATA, AGGREGATE, STREAM, TEXTS };
    enum { TIME, REVISION, PARTITION, SEQUENCE, LEADS, NUMBERS };
    struct arena *arena = &call->topic->scratch;
    const size_t n = call->count;
    struct text *texts = arena_alloc(arena, TEXTS * n * sizeof(*texts));
    int64_t *numbers = arena_alloc(arena, NUMBERS * n * sizeof(*numbers));
    struct db_value params[TEXTS + NUMBERS];

    for (size_t i = 0; i < n; i++) {
        const struct append_event *event = &call->events[i];
        struct append_result *result = &call->results[i];

        texts[ID * n + i] = append_id_text(arena, &result->id);
        texts[TYPE * n + i] = event->type;
        texts[PAYLOAD * n + i] = event->payload;
        texts[METADATA * n + i] = event->metadata;
        texts[AGGREGATE * n + i] = event->aggregate_type;
        texts[STREAM * n + i] = event->aggregate_id;
        numbers[TIME * n + i] = append_time(call, event);
        numbers[REVISION * n + i] = event->revision;
        numbers[PARTITION * n + i] = call->streams[call->items[i].stream]
                                         .partition;
        numbers[SEQUENCE * n + i] = result->sequence;
        numbers[LEADS * n + i] = call->items[i].leads;
        result->position = APPEND_UNASSIGNED;
    }
    for (size_t k = 0; k < TEXTS; k++)
        params[k] = db_texts(texts + k * n, n);
    for (size_t k = 0; k < NUMBERS; k++)
        params[TEXTS + k] = db_integers(numbers + k * n, n);
    return queue_statement(call, SQL_APPEND_CHECKED, params, TEXTS + NUMBERS,
                           take_position, positions, diag);
}

/* On these servers, COMMIT waits for this result. */
static enum status take_moved(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct text type = db_get_text(row, 0);

    (void)arg;
    return diag_set(diag, STATUS_CONFLICT,
                    "another writer appended to the same stream of " TEXT_FORMAT
                    " at the same time",
                    TEXT_ARGS(type));
}

static void print_ends(const struct append_call *call, struct buffer *out)
{
    for (size_t i = 0; i < call->count; i++) {
        if (!call->items[i].leads)
            continue;
        buffer_append_string(out, i == 0 ? "[[" : ",[");
        json_write_string(out, call->events[i].aggregate_type);
        buffer_append_char(out, ',');
        json_write_string(out, call->events[i].aggregate_id);
        buffer_printf(out, ",%" PRId64 "]", call->results[i].sequence - 1);
    }
    buffer_append_char(out, ']');
}

static enum status queue_with_counter(struct append_call *call,
                                      struct diag *diag)
{
    struct buffer ends = BUFFER_EMPTY;
    struct db_value param;
    enum status status = append_call_draw(call, diag);

    if (status != STATUS_OK)
        return status;
    print_ends(call, &ends);
    param = db_text_value(buffer_text(&ends));
    status = queue_statement(call, SQL_APPEND_VERIFY, &param, 1, take_moved,
                             NULL, diag);
    buffer_free(&ends);
    return status == STATUS_OK ? append_call_queue(call, diag) : status;
}

enum status append_queue(struct event_store *store, struct db *db,
                         const struct append_options *options,
                         const struct append_event *events, size_t count,
                         struct append_result *results, int64_t **positions,
                         size_t *bad, struct diag *diag)
{
    struct append_call call = {
        .topic = &store->topic,
        .store = store,
        .db = db,
        .options = options,
        .events = events,
        .count = count,
        .results = results,
        .bad = bad,
    };
    enum status status = append_call_begin(&call, diag);

    if (status == STATUS_OK)
        status = append_stream_assume(&call, diag);
    if (status == STATUS_OK)
        status = append_call_check(&call, diag);
    if (status == STATUS_OK)
        status = event_tags_lock_new(&call, diag);
    if (status == STATUS_OK)
        status = (db_abilities(db) & DB_CAN_SEQUENCE) != 0
                     ? queue_with_sequence(&call, positions, diag)
                     : queue_with_counter(&call, diag);
    if (status == STATUS_OK && options->notify)
        status = notify_send(db, diag);
    if (status == STATUS_OK)
        mark_follow_note(&store->topic.follow, results->position);
    return status;
}
