#include "feature/erasure/events/erasure_streams.h"

#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/events/event_stream.h"

#define SLOT 0

typedef enum status (*stream_fn)(struct erasure_work *work,
                                 const struct message *event,
                                 struct diag *diag);

/* Calls `fn` with one rewritten event of each stream. */
static enum status each_stream(struct erasure_work *work, stream_fn fn,
                               struct diag *diag)
{
    const struct erasure_topic *topic = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);

    struct map seen = MAP_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < topic->count; i++) {
        const struct message *event = &topic->changes[i].after;
        bool added;

        if (!erasure_work_differs(&topic->changes[i]))
            continue;
        (void)map_put(&seen,
                      erasure_work_pair(&work->arena, event->aggregate_type,
                                        event->aggregate_id),
                      0, &added);
        if (added)
            status = fn(work, event, diag);
    }
    map_free(&seen);

    return status;
}

static enum status load(struct erasure_work *work, struct handler_call *call,
                        struct failure *failure, struct diag *diag)
{
    struct application *app = work->app;
    const struct handler handler = script_handler(app->script);
    struct arena page = ARENA_EMPTY;
    size_t count = SIZE(ERASURE_STREAM_EVENTS);
    int64_t from = 0;
    enum status status = handler.ops->state_initial(handler.code, call, SLOT,
                                                    failure);

    while (status == STATUS_OK && count == SIZE(ERASURE_STREAM_EVENTS)) {
        struct message *events = NULL;

        arena_reset(&page);
        status = event_stream_read(
            app->store, app->db, text_of(call->declaration->name), call->key,
            from, SIZE(ERASURE_STREAM_EVENTS), &page, &events, &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            call->message = &events[i];
            from = events[i].sequence + 1;
            status = handler.ops->apply_event(handler.code, call, SLOT,
                                              failure);
        }
    }
    handler.ops->batch_end(handler.code);
    arena_free(&page);
    return status;
}

static enum status check_stream(struct erasure_work *work,
                                const struct message *event, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_aggregates(work->app->script,
                                                       &count);
    struct handler_call call = {
        .message = event, .key = event->aggregate_id, .attempt = 1};
    struct failure failure = {.reason = ""};
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (text_equal(text_of(list[i].name), event->aggregate_type))
            call.declaration = &list[i];
    if (call.declaration == NULL)
        return STATUS_OK;
    status = load(work, &call, &failure, diag);
    if (status != STATUS_FAILED)
        return status;
    erasure_work_obstacle(work, "aggregates", call.declaration->name,
                          "it cannot be loaded with the replacements: %s",
                          failure.reason);
    return STATUS_OK;
}

enum status erasure_streams_check(struct erasure_work *work, struct diag *diag)
{
    return each_stream(work, check_stream, diag);
}

static enum status drop_snapshots(struct erasure_work *work,
                                  const struct message *event,
                                  struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    const char *table = names->table[TABLE_SNAPSHOTS];
    const struct db_value params[] = {db_text_value(event->aggregate_type),
                                      db_text_value(event->aggregate_id),
                                      db_integer(INT32_MAX)};
    int64_t deleted = 0;
    struct db_sql sql;
    enum status status;

    for (size_t i = 0; i < names->naggregates; i++)
        if (names->aggregates[i].snapshots[0] != '\0' &&
            text_equal(text_of(names->aggregates[i].aggregate_type),
                       event->aggregate_type))
            table = names->aggregates[i].snapshots;
    sql = erasure_work_sql(work, SQL_SNAPSHOT_FORGET, table);
    status = db_execute(work->app->db, DB_BIND_ALL(&sql, params), &deleted,
                        diag);
    erasure_work_erased(work, "snapshots", table,
                        arena_string(&work->arena, event->aggregate_type),
                        deleted);
    return status;
}

enum status erasure_streams_drop_snapshots(struct erasure_work *work,
                                           struct diag *diag)
{
    return each_stream(work, drop_snapshots, diag);
}
