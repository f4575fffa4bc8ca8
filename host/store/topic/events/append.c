#include "base/clock.h"
#include "base/refusal.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/events/append_call.h"
#include "store/topic/events/archived_streams.h"
#include "store/topic/events/event_store_parts.h"

static enum status append_once(struct event_store *store, struct db *db,
                               const struct append_options *options,
                               const struct append_event *events, size_t count,
                               struct append_result *results, size_t *bad,
                               struct diag *diag)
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
    const int64_t began = clock_monotonic();
    bool done = false;
    enum status status = append_call_begin(&call, diag);

    if (status == STATUS_OK && call.nnew > 0)
        status = event_tags_lock_new(&call, diag);
    if (status == STATUS_OK && call.nnew > 0)
        status = append_next(&call, &done, diag);
    /* This shares the round trip that reads the ends of the streams. */
    if (status == STATUS_OK && call.nnew > 0 && options->counter_locked)
        status = db_queue_query(db, SQL(SCHEMA_EVENT_COUNTER_READ),
                                db_queue_query_int64, &call.counter, -1, diag);
    if (status == STATUS_OK && call.nnew > 0 && !done)
        status = append_stream_number(&call, diag);
    if (status == STATUS_OK && !done)
        status = append_call_write(&call, diag);
    if (status == STATUS_OK && call.nnew > 0 &&
        (db_abilities(db) & DB_CAN_MANY_HOSTS) != 0 &&
        clock_monotonic() - began >= ARCHIVED_STREAMS_SLOW_US)
        status = append_stream_confirm(&call, diag);
    if (status == STATUS_OK)
        status = append_closing_list(&call, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (append_is_new(&call.items[i]))
            mark_follow_note(&store->topic.follow, results[i].position);
    /* The conflict may come from tags that another program has declared. */
    if (status == STATUS_CONFLICT)
        event_tags_expect(store);
    return status;
}

enum status append_events(struct event_store *store, struct db *db,
                          const struct append_options *options,
                          const struct append_event *events, size_t count,
                          struct append_result *results, size_t *bad,
                          struct diag *diag)
{
    enum status status = append_once(store, db, options, events, count, results,
                                     bad, diag);

    if (!refusal_is(status, diag, REFUSAL_CLOSED) || !events[*bad].has_id)
        return status;
    /* The event may be archived, or have been restored between two lookups. */
    store->archives = true;
    return append_once(store, db, options, events, count, results, bad, diag);
}
