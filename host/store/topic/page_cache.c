#include "store/topic/page_cache.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/topic_parts.h"

#include <assert.h>

struct cached_page {
    const struct topic *topic;
    struct event_filter filter;
    int64_t after;
    struct event_page page;
};

/* In a filter, an empty list allows everything. */
static bool allows_texts(const struct text *list, size_t count,
                         const struct text *wanted, size_t nwanted)
{
    for (size_t w = 0; count > 0 && w < nwanted; w++) {
        size_t i = 0;

        while (i < count && !text_equal(list[i], wanted[w]))
            i++;
        if (i == count)
            return false;
    }
    return count == 0 || nwanted > 0;
}

static bool allows_partitions(const struct event_filter *filter,
                              const int64_t *wanted, size_t nwanted)
{
    for (size_t w = 0; filter->npartitions > 0 && w < nwanted; w++) {
        size_t i = 0;

        while (i < filter->npartitions && filter->partitions[i] != wanted[w])
            i++;
        if (i == filter->npartitions)
            return false;
    }
    return filter->npartitions == 0 || nwanted > 0;
}

static bool covers(const struct event_filter *wide,
                   const struct event_filter *narrow)
{
    return allows_texts(wide->types, wide->ntypes, narrow->types,
                        narrow->ntypes) &&
           allows_texts(wide->aggregates, wide->naggregates, narrow->aggregates,
                        narrow->naggregates) &&
           allows_partitions(wide, narrow->partitions, narrow->npartitions);
}

static bool matches(const struct event_filter *filter, const struct message *m)
{
    const int64_t partition = m->partition;

    return allows_texts(filter->types, filter->ntypes, &m->type, 1) &&
           allows_texts(filter->aggregates, filter->naggregates,
                        &m->aggregate_type, 1) &&
           allows_partitions(filter, &partition, 1);
}

static const struct event_page *find(const struct page_cache *cache,
                                     const struct topic *topic,
                                     const struct event_filter *filter,
                                     int64_t after)
{
    assert(filter->key.data == NULL);
    for (size_t i = 0; cache != NULL && i < cache->count; i++) {
        const struct cached_page *cached = cache->pages[i];

        if (cached->topic == topic && cached->after <= after &&
            after < cached->page.through && covers(&cached->filter, filter))
            return &cached->page;
    }
    return NULL;
}

bool page_cache_has(const struct page_cache *cache, const struct topic *topic,
                    const struct event_filter *filter, int64_t after)
{
    return find(cache, topic, filter, after) != NULL;
}

/* Returns false when the page is full or the range ends. */
static bool extend(struct event_page *page, const struct event_page *from,
                   const struct event_filter *filter,
                   const struct event_range *range, size_t *bytes)
{
    for (size_t i = 0; i < from->count; i++) {
        const struct message *m = &from->messages[i];

        if (m->position > range->upto)
            break;
        if (m->position <= page->through || !matches(filter, m))
            continue;
        *bytes += m->payload.len;
        if (page->count > 0 && *bytes > range->byte_limit)
            return false;
        event_page_add(page, m);
        page->through = m->position;
        if (page->count == range->limit)
            return false;
    }
    page->through = from->through < range->upto ? from->through : range->upto;
    return page->through < range->upto;
}

bool page_cache_read(const struct page_cache *cache, const struct topic *topic,
                     const struct event_filter *filter,
                     const struct event_range *range, struct event_page *page)
{
    const struct event_page *from = find(cache, topic, filter, range->after);
    size_t bytes = 0;

    if (from == NULL)
        return false;
    event_page_cancel(page);
    arena_reset(&page->arena);
    page->count = 0;
    page->through = range->after;
    page->start = 0;
    while (from != NULL) {
        if (from->start > page->start)
            page->start = from->start;
        from = extend(page, from, filter, range, &bytes)
                   ? find(cache, topic, filter, page->through)
                   : NULL;
    }
    /* Raise the estimate, so that the next query does not start with a small
     * page. */
    if (page->fits < page->count)
        page->fits = page->count;
    return true;
}

static size_t size_of(const struct event_page *page)
{
    return page->arena.used + page->count * sizeof(*page->messages);
}

static void drop_oldest(struct page_cache *cache)
{
    cache->bytes -= size_of(&cache->pages[0]->page);
    event_page_free(&cache->pages[0]->page);
    mem_free(cache->pages[0]);
    cache->count--;
    for (size_t i = 0; i < cache->count; i++)
        cache->pages[i] = cache->pages[i + 1];
}

static const struct text *copy_texts(struct arena *arena,
                                     const struct text *list, size_t count)
{
    struct text *copy = arena_alloc(arena, count * sizeof(*copy));

    for (size_t i = 0; i < count; i++)
        copy[i] = arena_copy(arena, list[i]);
    return copy;
}

static struct event_filter copy_filter(struct arena *arena,
                                       struct event_filter filter)
{
    size_t size = filter.npartitions * sizeof(*filter.partitions);

    filter.types = copy_texts(arena, filter.types, filter.ntypes);
    filter.aggregates = copy_texts(arena, filter.aggregates,
                                   filter.naggregates);
    if (size > 0)
        filter.partitions = memcpy(arena_alloc(arena, size), filter.partitions,
                                   size);
    return filter;
}

static void put(struct page_cache *cache, const struct topic *topic,
                const struct event_filter *filter, int64_t after,
                const struct event_page *page)
{
    struct cached_page *cached;

    if (size_of(page) > SIZE(PAGE_CACHE_BYTES))
        return;
    while (cache->count == SIZE(PAGE_CACHE_PAGES) ||
           cache->bytes + size_of(page) > SIZE(PAGE_CACHE_BYTES))
        drop_oldest(cache);
    cached = mem_alloc(sizeof(*cached));
    cached->topic = topic;
    cached->filter = copy_filter(&cached->page.arena, *filter);
    cached->after = after;
    cached->page.through = page->through;
    cached->page.start = page->start;
    for (size_t i = 0; i < page->count; i++)
        event_page_add(&cached->page, &page->messages[i]);
    cache->pages[cache->count++] = cached;
    cache->bytes += size_of(&cached->page);
}

void page_cache_put(struct page_cache *cache, const struct topic *topic,
                    const struct event_filter *filter, int64_t after,
                    const struct event_page *page)
{
    if (cache != NULL && cache->enabled && !topic->kind->deletes &&
        !topic->kind->shared)
        put(cache, topic, filter, after, page);
}

enum status page_cache_load(struct page_cache *cache, struct topic *topic,
                            struct db *db, const struct event_filter *filter,
                            const struct event_range *range, bool *any,
                            struct diag *diag)
{
    struct event_page page = {.fits = range->limit};
    const struct event_page *cached = find(cache, topic, filter, range->after);
    enum status status;

    if (cached != NULL && cached->through >= range->upto) {
        *any = cached->count > 0;
        return STATUS_OK;
    }
    status = event_page_read(topic, db, filter, range, &page, diag);
    if (status == STATUS_OK)
        put(cache, topic, filter, range->after, &page);
    *any = page.count > 0;
    event_page_free(&page);
    return status;
}

/* The mark is read first, so the page lacks no message up to it. Beyond the
 * mark, an open transaction may still add one. */
enum status page_cache_load_with_mark(struct page_cache *cache,
                                      struct topic *topic, struct db *db,
                                      const struct event_filter *filter,
                                      const struct event_range *range,
                                      struct high_water_mark *mark,
                                      struct diag *diag)
{
    struct event_page page = {.fits = range->limit};
    int64_t readable;
    enum status status = high_water_mark_queue(db, topic_name(topic), mark,
                                               diag);

    if (status == STATUS_OK)
        status = event_page_read(topic, db, filter, range, &page, diag);
    db_rollback(db); /* drops an unsent query */
    readable = high_water_mark_readable(db, mark);
    if (page.through > readable)
        page.through = readable;
    while (page.count > 0 &&
           page.messages[page.count - 1].position > page.through)
        page.count--;
    if (status == STATUS_OK && readable > range->after &&
        readable <= range->upto)
        put(cache, topic, filter, range->after, &page);
    event_page_free(&page);
    return status;
}

void page_cache_clear(struct page_cache *cache)
{
    while (cache != NULL && cache->count > 0)
        drop_oldest(cache);
}
