#include "engine/batch/page_units.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "engine/batch/alias.h"
#include "engine/batch/entries.h"
#include "engine/batch/outcome.h"
#include "engine/batch/units.h"
#include "engine/core/observe.h"
#include "engine/core/recorded.h"
#include "store/topic/previous_messages.h"

struct key_sink {
    struct consumer *consumer;
    const struct message *message;
    const struct poll *poll;
    const struct checkpoint_lock *lock;
    const struct recorded *recorded;
    bool *counts; /* in consumer_batch.counts, until the first key; or NULL */
};

/* A message with an alias has one unit. A skip or a row at its position belongs
 * to that unit, even if it has the key of the alias's owner. */
static void take_alias(const struct key_sink *sink, struct text alias,
                       int partition)
{
    struct consumer *c = sink->consumer;
    struct unit unit = {.message = sink->message,
                        .key = arena_copy(&c->arena, alias),
                        .partition = partition,
                        .attempt = 1};

    if (sink->lock->skipped &&
        skips_hold_any(&c->batch.skips, sink->message->position))
        return;
    for (size_t i = 0; i < sink->recorded->count; i++) {
        const struct undelivered_recorded *row = &sink->recorded->rows[i];

        if (row->position == sink->message->position && !row->unresolved) {
            unit.recorded = row;
            unit.key = row->key;
        }
    }
    units_add(c, &unit);
}

static void take_key(void *arg, struct text key)
{
    struct key_sink *sink = arg;
    struct consumer *c = sink->consumer;
    int partition = hash_partition(key, c->env->partitions);
    const bool polled = poll_has(sink->poll, partition);

    if (sink->counts != NULL)
        *sink->counts = polled;
    sink->counts = NULL;
    if (!polled)
        return;
    if (alias_is_used(c) && applier_is_alias(key)) {
        take_alias(sink, key, partition);
        return;
    }
    if (sink->lock->skipped &&
        skips_hold(&c->batch.skips, sink->message->position, key))
        return;
    units_add(c, &(struct unit){
                     .message = sink->message,
                     .key = arena_copy(&c->arena, key),
                     .partition = partition,
                     .attempt = 1,
                     .recorded = recorded_of(sink->recorded, sink->message, key,
                                             partition),
                 });
}

/* The key function failed: records the message in every partition of the
 * page. */
static void unresolved(struct consumer *c, const struct message *message,
                       const struct poll *poll, const struct failure *failure)
{
    const struct unit unit = {
        .message = message,
        .key = TEXT_NONE,
        .partition = (int)poll->partitions[0],
        .attempt = 1,
    };
    struct outcome outcome = outcome_of(c, &unit, 1, true, failure);

    if (outcome.skip) {
        entries_add_skip(c, &unit, true, outcome.entry.failure);
        return;
    }
    for (size_t i = 0; i < poll->npartitions; i++) {
        outcome.entry.partition = (int)poll->partitions[i];
        entries_add(c, &outcome.entry);
    }
}

/* The message already has a keyless row: copies it to the page's partitions
 * that lack one. */
static void recorded_before(struct consumer *c, const struct message *message,
                            const struct poll *poll,
                            const struct recorded *recorded,
                            const struct undelivered_recorded *row)
{
    struct failure failure;

    failure_restore(&failure, row->class, row->reason, row->trace);
    for (size_t i = 0; i < poll->npartitions; i++) {
        struct undelivered_entry entry = {
            .message = message,
            .partition = (int)poll->partitions[i],
            .status = row->status,
            .failure_count = row->failure_count,
            .next_retry_at = row->next_retry_at,
            .unresolved = true,
        };

        if (recorded_in(recorded, message, entry.partition))
            continue;
        entry.failure = entries_keep_failure(c, &failure);
        entries_add(c, &entry);
    }
}

/* A message without a key has its id as the key. */
struct text page_units_key(struct consumer *c, const struct message *m)
{
    char id[UUID_TEXT_LEN + 1];

    if (m->key.data != NULL || !c->options.takes_keyless)
        return m->key;
    uuid_format(&m->id, id);
    return arena_copy(&c->page.arena, text_of(id));
}

/* Finds the first events of the page's messages from `index` on, unless the
 * messages before *linked already include that message. */
static enum status link_firsts(struct consumer *c, size_t index, size_t *linked,
                               struct diag *diag)
{
    enum status status;

    if (!c->options.filter.firsts || index < *linked)
        return STATUS_OK;
    status = first_events_link(&c->page.firsts, c->topic, c->env->db,
                               c->page.messages + index, c->page.count - index,
                               linked, diag);
    *linked += index;
    return status;
}

/* The initial consumer_batch.counts. A narrowed poll has counted its keyless
 * messages already. */
static bool *count_as_keyless(struct consumer *c, const struct poll *poll)
{
    bool *counts;

    if (!c->options.own_key || poll->npartitions == (size_t)c->env->partitions)
        return NULL;
    counts = arena_alloc_zero(&c->arena, c->page.count * sizeof(*counts));
    for (size_t i = 0; !poll->narrowed && i < c->page.count; i++)
        counts[i] = observe_counts_keyless(c, poll, &c->page.messages[i]);
    return counts;
}

enum status page_units(struct consumer *c, const struct poll *poll,
                       const struct checkpoint_lock *lock,
                       const struct recorded *recorded, int64_t *through,
                       struct diag *diag)
{
    struct key_sink sink = {
        .consumer = c,
        .poll = poll,
        .lock = lock,
        .recorded = recorded,
    };
    struct failure failure;
    size_t linked = 0;
    enum status status;

    *through = c->page.through;
    c->batch.counts = count_as_keyless(c, poll);
    if (c->options.filter.previous) {
        status = previous_messages_link_page(c->topic, c->env->db,
                                             c->page.messages, c->page.count,
                                             &c->arena, diag);
        if (status != STATUS_OK)
            return status;
    }
    for (size_t i = 0; i < c->page.count; i++) {
        const struct message *m = &c->page.messages[i];
        const struct undelivered_recorded *row;

        if (lock->skipped &&
            skips_hold(&c->batch.skips, m->position, TEXT_NONE))
            continue;
        row = recorded_without_key(recorded, m, poll);
        if (row != NULL) {
            recorded_before(c, m, poll, recorded, row);
            c->batch.met_recorded = true;
            *through = m->position;
            return STATUS_OK;
        }
        if (!c->options.own_key && !message_is_unplaced(m)) {
            struct text key = page_units_key(c, m);

            if (key.data != NULL &&
                (!lock->skipped ||
                 !skips_hold(&c->batch.skips, m->position, key)))
                units_add(c, &(struct unit){
                                 .message = m,
                                 .key = key,
                                 .partition = m->partition,
                                 .attempt = 1,
                                 .recorded = recorded_of(recorded, m, key,
                                                         m->partition),
                             });
            continue;
        }
        status = link_firsts(c, i, &linked, diag);
        if (status != STATUS_OK)
            return status;
        sink.message = m;
        sink.counts = c->batch.counts != NULL ? &c->batch.counts[i] : NULL;
        status = c->applier.ops->keys(c->applier.self, m, 1, take_key, &sink,
                                      &failure);
        if (status == STATUS_FAILED) {
            unresolved(c, m, poll, &failure);
            *through = m->position;
            return STATUS_OK;
        }
        if (status != STATUS_OK)
            return diag_set(diag, status, "%s", failure.reason);
        /* Keep the transaction short if the key function is slow or returns
         * many keys. */
        if (c->batch.nunits >= SIZE(UNITS_PER_MESSAGE) * c->batch.limit ||
            units_time_is_up(c)) {
            *through = m->position;
            return STATUS_OK;
        }
    }
    return STATUS_OK;
}
