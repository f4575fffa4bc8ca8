#include "store/source/source_cache.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/sizes.h"

struct source_job *source_cache_job(const struct source_request *request)
{
    struct source_job *job = mem_alloc(sizeof(*job));
    struct text *types = arena_alloc(&job->arena,
                                     request->ntypes * sizeof(*types) + 1);
    size_t size = request->nholes * sizeof(*request->holes);

    job->request = *request;
    job->request.types = types;
    job->request.key = arena_copy(&job->arena, request->key);
    for (size_t i = 0; i < request->ntypes; i++)
        types[i] = arena_copy(&job->arena, request->types[i]);
    if (size > 0)
        job->request.holes = memcpy(arena_alloc(&job->arena, size),
                                    request->holes, size);
    return job;
}

void source_cache_remove(struct source_cache *cache, struct source_feed *feed,
                         struct source_cached *entry)
{
    source_feed_drop(feed, entry->job);
    *entry = cache->list[--cache->count];
}

void source_cache_drop_chunks(struct source_cache *cache,
                              struct source_feed *feed)
{
    while (cache->count > 0)
        source_cache_remove(cache, feed, cache->list);
}

void source_cache_widen(struct source_cache *cache, struct source_feed *feed,
                        const struct event_filter *filter)
{
    const size_t before = cache->ntypes;

    if (cache->all_types)
        return;
    cache->all_types = filter->ntypes == 0;
    for (size_t i = 0; i < filter->ntypes; i++) {
        size_t at = 0;

        while (at < cache->ntypes &&
               !text_equal(cache->types[at], filter->types[i]))
            at++;
        if (at < cache->ntypes)
            continue;
        cache->types = arena_grow(&cache->arena, cache->types, cache->ntypes,
                                  sizeof(*cache->types));
        cache->types[cache->ntypes++] = arena_copy(&cache->arena,
                                                   filter->types[i]);
    }
    if (cache->all_types || cache->ntypes > before)
        source_cache_drop_chunks(cache, feed);
}

/* Notices the reads that have ended, and adapts the size of the next ones. */
static void collect(struct source_cache *cache, struct source_feed *feed)
{
    for (size_t i = 0; i < cache->count; i++) {
        struct source_cached *entry = &cache->list[i];
        const struct source_chunk *chunk = &entry->job->chunk;

        if (entry->done || !source_feed_wait(feed, entry->job, 0))
            continue;
        entry->done = true;
        entry->used_at = clock_monotonic();
        if (chunk->count > 0)
            cache->fits = SIZE(SOURCE_CHUNK_BYTES) /
                              (chunk->arena.used / chunk->count + 1) +
                          1;
    }
}

struct source_cached *source_cache_find(struct source_cache *cache,
                                        struct source_feed *feed, int64_t after)
{
    struct source_cached *coming = NULL;

    collect(cache, feed);
    for (size_t i = 0; i < cache->count; i++) {
        struct source_cached *entry = &cache->list[i];
        const struct source_job *job = entry->job;

        if (entry->done && job->request.range.after <= after &&
            after < job->chunk.through)
            return entry;
        if (job->request.range.after == after)
            coming = entry;
    }
    return coming;
}

static size_t size_of(const struct source_cached *entry)
{
    const struct source_chunk *chunk = &entry->job->chunk;

    return entry->done
               ? chunk->arena.used + chunk->capacity * sizeof(*chunk->entries)
               : 0;
}

/* Drops the least recently used chunks until another chunk fits. The two newest
 * chunks stay, because one row may be larger than the cache. */
static void make_room(struct source_cache *cache, struct source_feed *feed)
{
    for (;;) {
        struct source_cached *oldest = NULL;
        size_t bytes = 0;

        for (size_t i = 0; i < cache->count; i++) {
            struct source_cached *entry = &cache->list[i];

            bytes += size_of(entry);
            if (entry->done &&
                (oldest == NULL || entry->used_at < oldest->used_at))
                oldest = entry;
        }
        if (oldest == NULL || cache->count <= 2 ||
            (bytes <= SIZE(SOURCE_CACHE_BYTES) &&
             cache->count < SIZE(SOURCE_CACHE_CHUNKS)))
            return;
        source_cache_remove(cache, feed, oldest);
    }
}

struct source_cached *source_cache_fetch(struct source_cache *cache,
                                         struct source_feed *feed,
                                         const struct event_range *range)
{
    struct source_cached *entry = source_cache_find(cache, feed, range->after);
    struct source_request request = {
        .range = {range->after, range->upto, SIZE(SOURCE_FIRST_ROWS),
                  SIZE(SOURCE_CHUNK_BYTES)},
        .types = cache->types,
        .ntypes = cache->all_types ? 0 : cache->ntypes,
    };

    if (entry != NULL)
        return entry;
    make_room(cache, feed);
    if (cache->count == SIZE(SOURCE_CACHE_CHUNKS))
        return NULL;
    if (cache->fits > 0) {
        request.range.limit = SIZE(SOURCE_CHUNK_ROWS);
        while (request.range.limit > cache->fits)
            request.range.limit /= 2;
    }
    entry = &cache->list[cache->count++];
    *entry = (struct source_cached){.job = source_cache_job(&request)};
    source_feed_submit(feed, entry->job);
    collect(cache, feed);
    return entry;
}

void source_cache_expire(struct source_cache *cache, struct source_feed *feed,
                         int64_t before)
{
    collect(cache, feed);
    for (size_t i = cache->count; i-- > 0;)
        if (cache->list[i].done && cache->list[i].used_at < before)
            source_cache_remove(cache, feed, &cache->list[i]);
}

void source_cache_clear(struct source_cache *cache, struct source_feed *feed)
{
    source_cache_drop_chunks(cache, feed);
    arena_free(&cache->arena);
    *cache = (struct source_cache){.count = 0};
}
