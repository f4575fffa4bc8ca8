#include "base/telemetry/traceparent.h"
#include "store/topic/events/append_call.h"
#include "store/topic/events/archived_events.h"
#include "store/topic/events/erased_events.h"
#include "store/topic/events/event_store_parts.h"

#include "base/refusal.h"
#include <inttypes.h>
#include <stdio.h>

/* Maps a table column to its index in a looked-up row, which omits the key. */
#define STORED(column) ((column)-1)

/* The distinct ids that the caller supplied. */
struct brought {
    struct append_call *call;
    struct text *ids;     /* text form */
    size_t *events;       /* index of the first event with each id */
    const char **differs; /* how the stored event differs, or NULL */
    size_t count;
};

static enum status refuse(struct append_call *call, size_t event,
                          const char *where, const char *differs,
                          struct diag *diag)
{
    char id[UUID_TEXT_LEN + 1];

    *call->bad = event;
    uuid_format(&call->events[event].id, id);
    diag_set(diag, STATUS_REFUSED,
             "event id %s is %s with a different %s; give the new event "
             "a different id",
             id, where, differs);
    return refusal_set(diag, REFUSAL_ID);
}

/* The first part of `event` that differs from `was`, NULL when none does. */
static const char *difference(const struct append_event *event,
                              const struct append_event *was)
{
    if (!text_equal(event->aggregate_type, was->aggregate_type))
        return "aggregate_type";
    if (!text_equal(event->aggregate_id, was->aggregate_id))
        return "aggregate_id";
    if (!text_equal(event->key, was->key))
        return "key";
    if (!text_equal(event->type, was->type))
        return "type";
    if (event->revision != was->revision)
        return "revision";
    if (!text_equal(event->payload, was->payload))
        return "payload";
    if (!traceparent_same_metadata(event->metadata, was->metadata))
        return "metadata";
    if (event->has_occurred_at && event->occurred_at != was->occurred_at)
        return "occurred_at";
    return NULL;
}

static enum status on_stored(void *arg, size_t index, struct db_rows *row,
                             struct diag *diag)
{
    struct brought *brought = arg;
    struct append_call *call = brought->call;
    size_t event = brought->events[index];
    struct append_result *result = &call->results[event];
    struct append_event was = {
        .type = db_get_text(row, STORED(TOPIC_TYPE)),
        .revision = (int)db_get_int64(row, STORED(TOPIC_REVISION)),
        .payload = db_get_text(row, STORED(TOPIC_PAYLOAD)),
        .occurred_at = db_get_timestamp(row, STORED(TOPIC_OCCURRED_AT)),
    };

    (void)diag;
    if (!db_is_null(row, STORED(TOPIC_METADATA)))
        was.metadata = db_get_text(row, STORED(TOPIC_METADATA));
    if (call->store != NULL) {
        was.aggregate_type = db_get_text(row, STORED(EVENT_AGGREGATE_TYPE));
        was.aggregate_id = db_get_text(row, STORED(EVENT_AGGREGATE_ID));
        result->sequence = db_get_int64(row, STORED(EVENT_SEQUENCE));
    } else if (!db_is_null(row, STORED(CAPTURE_KEY))) {
        was.key = db_get_text(row, STORED(CAPTURE_KEY));
    }
    result->position = db_get_int64(row, STORED(TOPIC_POSITION));
    result->occurred_at = was.occurred_at;
    result->repeated = true;
    call->items[event].stored = true;
    if (!call->options->any_content)
        brought->differs[index] = difference(&call->events[event], &was);
    return STATUS_OK;
}

/* Refuses an event that differs from the stored one, unless an erasure has
 * changed the stored content. */
static enum status check_stored(const struct brought *brought,
                                struct diag *diag)
{
    struct append_call *call = brought->call;
    struct topic *topic = call->topic;
    bool *erased = NULL;
    char where[64];

    for (size_t i = 0; i < brought->count; i++) {
        const char *differs = brought->differs[i];

        if (differs == NULL)
            continue;
        if (erased == NULL) {
            enum status status;

            erased = arena_alloc(&topic->scratch, brought->count);
            status = erased_events_find(
                call->db, topic->tables->fill[TABLE_ERASED_EVENTS].value,
                brought->ids, brought->count, erased, diag);
            if (status != STATUS_OK)
                return status;
        }
        if (erased[i] && (strcmp(differs, "payload") == 0 ||
                          strcmp(differs, "metadata") == 0))
            continue;
        snprintf(where, sizeof(where), "stored at position %" PRId64,
                 call->results[brought->events[i]].position);
        return refuse(call, brought->events[i], where, differs, diag);
    }
    return STATUS_OK;
}

/* Compares an event with the first event of the call that has its id. */
static enum status check_earlier(struct append_call *call, size_t event,
                                 size_t earlier, struct diag *diag)
{
    struct append_event was = call->events[earlier];
    const char *differs;

    was.occurred_at = append_time(call, &was);
    differs = difference(&call->events[event], &was);
    if (differs != NULL)
        return refuse(call, event, "used earlier in the same batch", differs,
                      diag);
    call->items[event].same_as = earlier;
    return STATUS_OK;
}

struct text append_id_text(struct arena *arena, const struct uuid *id)
{
    char *text = arena_alloc(arena, UUID_TEXT_LEN + 1);

    uuid_format(id, text);
    return (struct text){text, UUID_TEXT_LEN};
}

static enum status collect(struct append_call *call, struct brought *brought,
                           struct diag *diag)
{
    struct topic *topic = call->topic;

    map_clear(&topic->scratch_ids);
    for (size_t i = 0; i < call->count; i++) {
        struct text key = {(const char *)call->events[i].id.bytes,
                           sizeof(call->events[i].id.bytes)};
        bool added;
        int64_t first;
        enum status status;

        if (!call->events[i].has_id)
            continue;
        first = map_put(&topic->scratch_ids, key, (int64_t)i, &added);
        if (added) {
            brought->ids[brought->count] = append_id_text(&topic->scratch,
                                                          &call->events[i].id);
            brought->events[brought->count++] = i;
            continue;
        }
        status = check_earlier(call, i, (size_t)first, diag);
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

/* The supplied ids that the store lacks. */
struct absent {
    struct brought *brought;
    size_t *places; /* in `brought` */
};

static void on_archived(void *arg, size_t index, int64_t sequence,
                        int64_t position, const char *differs)
{
    const struct absent *absent = arg;
    struct append_call *call = absent->brought->call;
    const size_t place = absent->places[index];
    const size_t event = absent->brought->events[place];

    call->results[event].sequence = sequence;
    call->results[event].position = position;
    call->results[event].repeated = call->items[event].stored = true;
    if (!call->options->any_content)
        absent->brought->differs[place] = differs;
}

static enum status find_archived(struct brought *brought, struct diag *diag)
{
    struct append_call *call = brought->call;
    struct arena *arena = &call->topic->scratch;
    struct absent absent = {
        brought, arena_alloc(arena, brought->count * sizeof(size_t))};
    struct text *ids = arena_alloc(arena, brought->count * sizeof(*ids));
    const struct append_event **events = arena_alloc(arena, brought->count *
                                                                sizeof(void *));
    size_t count = 0;

    for (size_t i = 0; i < brought->count; i++) {
        if (call->items[brought->events[i]].stored)
            continue;
        absent.places[count] = i;
        ids[count] = brought->ids[i];
        events[count++] = &call->events[brought->events[i]];
    }
    return count > 0 ? archived_events_find(call->store, call->db, ids, events,
                                            count, on_archived, &absent, diag)
                     : STATUS_OK;
}

static bool any_brought(const struct append_call *call)
{
    for (size_t i = 0; i < call->count; i++) {
        if (call->events[i].has_id)
            return true;
    }
    return false;
}

enum status append_repeat_find(struct append_call *call, struct diag *diag)
{
    struct topic *topic = call->topic;
    struct brought brought = {.call = call};
    enum status status;

    if (!any_brought(call))
        return STATUS_OK;
    brought.ids = arena_alloc(&topic->scratch,
                              call->count * sizeof(*brought.ids));
    brought.events = arena_alloc(&topic->scratch,
                                 call->count * sizeof(*brought.events));
    brought.differs = arena_alloc_zero(&topic->scratch,
                                       call->count * sizeof(*brought.differs));
    status = collect(call, &brought, diag);
    for (size_t t = 0; t < topic->ntables && status == STATUS_OK; t++)
        status = db_lookup(call->db, &topic->tables[t].rows, brought.ids,
                           brought.count, on_stored, &brought, diag);
    if (status == STATUS_OK && call->store != NULL && call->store->archives)
        status = find_archived(&brought, diag);
    return status == STATUS_OK ? check_stored(&brought, diag) : status;
}
