/*
 * Source cache -- the chunks of a source that were read lately or are being
 * read. A worker's consumers share them, and the next chunk is read while the
 * current one is applied.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_CACHE_H
#define HOST_STORE_SOURCE_SOURCE_CACHE_H

#include "base/sizes.h"
#include "store/source/source_feed.h"

struct source_cached {
    struct source_job *job;
    bool done;
    int64_t used_at; /* monotonic time of the last use */
};

/** Starts as all zeros. */
struct source_cache {
    struct source_cached list[SIZE_DEFAULT(SOURCE_CACHE_CHUNKS)];
    size_t count;
    /* Chunks hold every type that any reader has asked for. */
    struct arena arena;
    struct text *types;
    size_t ntypes;
    bool all_types;
    size_t fits; /* rows within a chunk's byte limit; 0: unknown */
};

/** Returns a new job for the request, with copies of its lists. */
struct source_job *source_cache_job(const struct source_request *request);

/** Makes later chunks include the filter's types. */
void source_cache_widen(struct source_cache *cache, struct source_feed *feed,
                        const struct event_filter *filter);

/** Returns the entry that has or will have the rows after `after`, or NULL. It
 * is valid until the next call that changes the cache. */
struct source_cached *source_cache_find(struct source_cache *cache,
                                        struct source_feed *feed,
                                        int64_t after);

/** Starts to read the range, unless source_cache_find has an entry for it.
 * Returns NULL if the cache is full of unfinished reads. */
struct source_cached *source_cache_fetch(struct source_cache *cache,
                                         struct source_feed *feed,
                                         const struct event_range *range);

/** Drops the finished chunks that were last used before the given monotonic
 * time. */
void source_cache_expire(struct source_cache *cache, struct source_feed *feed,
                         int64_t before);
void source_cache_remove(struct source_cache *cache, struct source_feed *feed,
                         struct source_cached *entry);
/** Drops all chunks, including unfinished ones. */
void source_cache_drop_chunks(struct source_cache *cache,
                              struct source_feed *feed);
/** Drops all chunks and types. */
void source_cache_clear(struct source_cache *cache, struct source_feed *feed);

#endif
