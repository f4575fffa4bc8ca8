#include "feature/outbox/relay_batch.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "driver/net/headers.h"

struct relay_item {
    const struct relay_window_row *row;
    bool claimed;
    bool loaded; /* its content fitted into the batch */
    int attempts;
    struct delivery delivery;
};

struct loading {
    struct relay_batch *batch;
    struct map places; /* index in the batch, by row id */
    size_t bytes, rows;
};

static void take_row(void *arg, const struct relay_row *row)
{
    struct loading *loading = arg;
    struct relay_batch *batch = loading->batch;
    int64_t place = map_get(&loading->places, row->id);
    struct relay_item *item;

    if (place == MAP_ABSENT)
        return;
    item = &batch->items[place];
    item->claimed = true;
    item->attempts = row->attempts;
    /* The first row always fits, so every batch makes progress. */
    if (loading->bytes > SIZE(RELAY_BATCH_BYTES) && place > 0)
        return;
    loading->bytes += row->event.payload.len + row->event.metadata.len;
    loading->rows++;
    item->loaded = true;
    item->delivery.event = sender_copy_event(&batch->arena, row->event);
    headers_unstage(&item->delivery.event, &batch->arena);
    item->delivery.event.source = batch->event_source;
    item->delivery.event.key = item->row->key;
    if (row->error != NULL)
        item->delivery.result = (struct connector_result){
            .outcome = CONNECTOR_OVERSIZE,
            .error = arena_string(&batch->arena, text_of(row->error)),
        };
}

enum status relay_batch_claim(struct relay_batch *batch,
                              const struct relay_claim *claim,
                              struct diag *diag)
{
    struct loading loading = {.batch = batch};
    const struct relay_window_row *row;
    struct text *ids;
    size_t count = 0;
    bool added;
    enum status status = STATUS_OK;

    if (batch->limit == 0 || batch->limit > batch->max_rows)
        batch->limit = batch->max_rows;
    arena_reset(&batch->arena);
    batch->claim = *claim;
    batch->items = arena_alloc(&batch->arena,
                               batch->limit * sizeof(*batch->items));
    ids = arena_alloc(&batch->arena, batch->limit * sizeof(*ids));
    while (count < batch->limit &&
           (row = relay_window_next(batch->window)) != NULL) {
        map_put(&loading.places, row->id, (int64_t)count, &added);
        ids[count] = row->id;
        batch->items[count++] = (struct relay_item){
            .row = row,
            .delivery.result.outcome = CONNECTOR_UNTRIED,
        };
    }
    if (count > 0)
        status = batch->source.ops->claim(batch->source.self, claim, ids, count,
                                          take_row, &loading, diag);
    map_free(&loading.places);
    batch->count = status == STATUS_OK ? count : 0;
    batch->limit = loading.bytes > SIZE(RELAY_BATCH_BYTES) ? loading.rows
                                                           : 2 * batch->limit;
    return status;
}

void relay_batch_send(struct relay_batch *batch)
{
    struct delivery **deliveries = arena_alloc(
        &batch->arena, batch->count * sizeof(struct delivery *));
    size_t count = 0;

    for (size_t i = 0; i < batch->count; i++) {
        struct relay_item *item = &batch->items[i];

        if (!item->loaded)
            relay_window_hold(batch->window, item->row->key);
        else if (!relay_window_holds(batch->window, item->row->key))
            deliveries[count++] = &item->delivery;
    }
    if (count > 0)
        sender_send(batch->sender, deliveries, count, &batch->arena);
}

static struct relay_failure failure_of(const struct relay_batch *batch,
                                       const struct relay_item *item)
{
    const struct retry_policy *retry = &sender_publisher(batch->sender)->retry;
    const struct connector_result *result = &item->delivery.result;
    int attempts = item->attempts > 1 ? item->attempts : 1;
    int64_t delay = retry_policy_delay(
        retry, attempts, hash_fnv1a64(item->row->id) * (uint64_t)attempts);
    /* A timeout on the first attempt is excused, because it may be the
     * beginning of an outage. */
    bool excused = result->outcome == CONNECTOR_TIMEOUT && attempts == 1;

    if (delay < result->retry_after_us)
        delay = result->retry_after_us;
    return (struct relay_failure){
        .id = item->row->id,
        .error = result->error,
        .parked = result->outcome == CONNECTOR_OVERSIZE ||
                  (!retry_policy_allows(retry, attempts) && !excused),
        .retry_at = batch->claim.now + delay,
    };
}

static void log_failure(const struct relay_batch *batch,
                        const struct relay_item *item)
{
    const struct publisher *publisher = sender_publisher(batch->sender);
    const struct cloudevent *event = &item->delivery.event;
    const struct log_about about = {.message_id = event->id.data,
                                    .alike = publisher->name};
    struct relay_failure failure = failure_of(batch, item);

    if (failure.parked)
        log_write(batch->log, LOG_ERROR, &about,
                  "publisher '%s' parked %.*s after attempt %d: %s",
                  publisher->name, TEXT_ARGS(event->type), item->attempts,
                  failure.error);
    else
        log_write(batch->log, LOG_WARN, &about,
                  "publisher '%s' could not send %.*s (attempt %d of %d): %s",
                  publisher->name, TEXT_ARGS(event->type), item->attempts,
                  publisher->retry.attempts, failure.error);
}

/* Adds the rows whose attempt does not count, and whose send has or has not
 * begun. */
static void release(const struct relay_batch *batch, bool begun,
                    struct relay_outcome *outcome)
{
    for (size_t i = 0; i < batch->count; i++) {
        const struct relay_item *item = &batch->items[i];
        const struct delivery *delivery = &item->delivery;

        if (!item->claimed || delivery->begun != begun ||
            delivery->result.outcome == CONNECTOR_SENT ||
            delivery_failed(delivery))
            continue;
        outcome->unconfirmed[outcome->nreleased] = begun
                                                       ? delivery->result.error
                                                       : NULL;
        outcome->released[outcome->nreleased++] = item->row->id;
    }
}

enum status relay_batch_store_outcomes(struct relay_batch *batch, int64_t now,
                                       int64_t *sent, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    size_t count = batch->count;
    struct relay_outcome outcome = {
        .sent = arena_alloc(&arena, count * sizeof(*outcome.sent)),
        .released = arena_alloc(&arena, count * sizeof(*outcome.released)),
        .unconfirmed = arena_alloc(&arena,
                                   count * sizeof(*outcome.unconfirmed)),
        .failed = arena_alloc(&arena, count * sizeof(*outcome.failed)),
    };
    enum status status;

    batch->claim.now = now;
    for (size_t i = 0; i < count; i++) {
        const struct relay_item *item = &batch->items[i];

        if (item->delivery.result.outcome == CONNECTOR_SENT) {
            outcome.sent[outcome.nsent++] = item->row->id;
            continue;
        }
        relay_window_hold(batch->window, item->row->key);
        if (delivery_failed(&item->delivery))
            outcome.failed[outcome.nfailed++] = failure_of(batch, item);
    }
    release(batch, true, &outcome);
    release(batch, false, &outcome);
    status = batch->source.ops->store_outcomes(batch->source.self,
                                               &batch->claim, &outcome, diag);
    arena_free(&arena);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < count; i++)
        if (delivery_failed(&batch->items[i].delivery))
            log_failure(batch, &batch->items[i]);
    *sent += (int64_t)outcome.nsent;
    batch->count = 0;
    return STATUS_OK;
}
