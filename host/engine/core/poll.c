#include "engine/core/poll.h"

#include "base/telemetry/meter.h"
#include "store/source/source.h"
#include "store/topic/events/archived_streams.h"

#include <assert.h>

/* Whether the next page may include the partition: it is leased, and no keyless
 * message blocks it. Recovering partitions take turns with the others, except
 * with a key function, which needs every message for every partition. */
static bool is_read(const struct consumer *c, int partition)
{
    bool recovering = c->recovery.at[partition].through != CHECKPOINT_NONE;

    return leases_hold(&c->leases, partition) && !c->held.blocked[partition] &&
           (c->options.own_key || recovering == c->recovery.turn);
}

/* Finds the lowest position among the readable partitions, and the next higher
 * one (or the mark). */
static void find_group(const struct consumer *c, int64_t mark, int64_t *lowest,
                       int64_t *next)
{
    const struct checkpoints *reached = &c->checkpoints.reached;

    *lowest = *next = mark;
    for (int p = 0; p < reached->partitions; p++)
        if (is_read(c, p) && reached->position[p] < *lowest)
            *lowest = reached->position[p];
    for (int p = 0; p < reached->partitions; p++)
        if (is_read(c, p) && reached->position[p] > *lowest &&
            reached->position[p] < *next)
            *next = reached->position[p];
}

static struct event_range range_of(const struct consumer *consumer,
                                   int64_t after, int64_t upto)
{
    return (struct event_range){
        .after = after,
        .upto = upto,
        .limit = consumer->batch.one_by_one > 0 ? 1 : consumer->batch.limit,
        .byte_limit = consumer->env->batch_bytes,
    };
}

/* Builds the page's filter. The database can filter by partition only without a
 * key function, because a key function may send any message to any
 * partition. */
static struct event_filter filter_of(const struct consumer *consumer,
                                     const int64_t *partitions, size_t count)
{
    struct event_filter filter = consumer->options.filter;

    /* The batch makes these lookups, because a page may be cached or be read
     * while a commit is pending. */
    filter.firsts = filter.previous = false;
    if (!consumer->options.own_key &&
        count < (size_t)consumer->checkpoints.reached.partitions) {
        filter.partitions = partitions;
        filter.npartitions = count;
    }
    return filter;
}

struct event_filter poll_filter(const struct consumer *consumer)
{
    return filter_of(consumer, consumer->leases.mine, consumer->leases.count);
}

/* Whether the page covers all leased partitions. Only such a page is
 * prefetched, because only the list of all leased partitions outlives the
 * arena. */
static bool is_of_all(const struct consumer *consumer, const struct poll *poll)
{
    return poll->npartitions == consumer->leases.count;
}

void poll_announce(struct consumer *consumer, const struct poll *poll,
                   int64_t through)
{
    struct event_range range = range_of(consumer, through, poll->mark);
    struct event_filter filter = poll_filter(consumer);

    if (is_of_all(consumer, poll) && consumer->batch.one_by_one == 0 &&
        !page_cache_has(consumer->env->pages, consumer->topic, &filter,
                        through))
        event_page_announce(consumer->topic, consumer->env->db, &filter, &range,
                            &consumer->page);
}

void poll_fetch(struct consumer *consumer, const struct poll *poll)
{
    struct event_filter filter = poll_filter(consumer);
    enum meter_item phase;

    if (!is_of_all(consumer, poll))
        return;
    phase = meter_enter(consumer->env->meter, METER_DATABASE);
    event_page_fetch(consumer->topic, consumer->env->db, &filter,
                     &consumer->page);
    meter_enter(consumer->env->meter, phase);
    if (consumer->page.fetched.limit > 0)
        page_cache_put(consumer->env->pages, consumer->topic, &filter,
                       consumer->page.fetched.after, &consumer->page);
}

bool poll_has(const struct poll *poll, int partition)
{
    for (size_t i = 0; i < poll->npartitions; i++)
        if (poll->partitions[i] == partition)
            return true;
    return false;
}

/* It follows the page cache, whose pages serve other consumers too. */
static enum status skip_archived(struct consumer *c, enum status status,
                                 struct diag *diag)
{
    if (status != STATUS_OK)
        return status;
    return archived_streams_skip(c->env->db, c->replay.archived_through,
                                 &c->page, diag);
}

static enum status read_shared(struct consumer *c,
                               const struct event_filter *filter,
                               const struct event_range *range,
                               struct diag *diag)
{
    enum meter_item phase;
    enum status status;

    if (page_cache_read(c->env->pages, c->topic, filter, range, &c->page))
        return STATUS_OK;
    phase = meter_enter(c->env->meter, METER_DATABASE);
    status = event_page_read(c->topic, c->env->db, filter, range, &c->page,
                             diag);
    meter_enter(c->env->meter, phase);
    if (status == STATUS_OK)
        page_cache_put(c->env->pages, c->topic, filter, range->after, &c->page);
    return status;
}

enum status poll_page(struct consumer *consumer, int64_t mark,
                      struct poll *poll, bool *found, struct diag *diag)
{
    const struct checkpoints *reached = &consumer->checkpoints.reached;
    struct event_range range = range_of(consumer, 0, 0);
    struct event_filter filter;

    assert(reached->partitions > 0);
    find_group(consumer, mark, &range.after, &range.upto);
    /* Positions start at 1, so a mark of 0 means an empty topic. */
    *found = mark > 0 && range.after < mark;
    if (!*found)
        return STATUS_OK;

    arena_reset(&consumer->arena);
    poll->after = range.after;
    poll->upto = range.upto;
    poll->mark = mark;
    poll->npartitions = 0;
    poll->narrowed = false;
    poll->keyless = 0;
    poll->partitions = arena_alloc(&consumer->arena,
                                   (size_t)reached->partitions *
                                       sizeof(*poll->partitions));
    for (int p = 0; p < reached->partitions; p++)
        if (is_read(consumer, p) && reached->position[p] == range.after)
            poll->partitions[poll->npartitions++] = p;

    filter = filter_of(consumer, poll->partitions, poll->npartitions);
    poll->waits = !source_is_ready(consumer->topic, &filter, &range);
    return poll->waits
               ? STATUS_OK
               : skip_archived(consumer,
                               read_shared(consumer, &filter, &range, diag),
                               diag);
}

enum status poll_read(struct consumer *consumer, const struct poll *poll,
                      size_t limit, struct diag *diag)
{
    struct event_range range = range_of(consumer, poll->after, poll->mark);
    struct event_filter filter = filter_of(consumer, poll->partitions,
                                           poll->npartitions);

    range.limit = limit;
    return skip_archived(consumer,
                         event_page_read(consumer->topic, consumer->env->db,
                                         &filter, &range, &consumer->page,
                                         diag),
                         diag);
}
