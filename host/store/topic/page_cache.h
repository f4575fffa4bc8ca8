/*
 * Page cache -- the latest pages that a worker read from the event store, for
 * its other consumers. Events below the mark do not change. Of a topic with
 * retention or compaction, only the newest messages are cached, for the
 * consumers that are about to read them.
 */
#ifndef HOST_STORE_TOPIC_PAGE_CACHE_H
#define HOST_STORE_TOPIC_PAGE_CACHE_H

#include "base/sizes.h"
#include "store/topic/event_page.h"

struct cached_page;

/** All zero at first. Every function accepts NULL as an empty cache. */
struct page_cache {
    bool enabled; /* set by the owner if it has several consumers */
    struct cached_page
        *pages[SIZE_DEFAULT(PAGE_CACHE_PAGES)]; /* oldest first */
    size_t count, bytes;
};

/** Copies a page that was read with `filter` from the position `after`. */
void page_cache_put(struct page_cache *cache, const struct topic *topic,
                    const struct event_filter *filter, int64_t after,
                    const struct event_page *page);

struct high_water_mark;

/** Reads the topic's mark and the range in one round trip. If the readable
 * messages end within the range, it caches them. *mark is as for
 * high_water_mark_queue. No transaction may be open. */
enum status page_cache_load_with_mark(struct page_cache *cache,
                                      struct topic *topic, struct db *db,
                                      const struct event_filter *filter,
                                      const struct event_range *range,
                                      struct high_water_mark *mark,
                                      struct diag *diag) MUST_CHECK;

/** Reads the newest messages of any topic into the cache, which must not be
 * NULL. *any is true if messages were found. Returns the statuses of
 * event_page_read. */
enum status page_cache_load(struct page_cache *cache, struct topic *topic,
                            struct db *db, const struct event_filter *filter,
                            const struct event_range *range, bool *any,
                            struct diag *diag) MUST_CHECK;

/** Whether page_cache_read would succeed from the position `after`. */
bool page_cache_has(const struct page_cache *cache, const struct topic *topic,
                    const struct event_filter *filter, int64_t after);

/** Fills `page` with copies, like event_page_read, but may end before the range
 * does. Returns false and leaves `page` unchanged if nothing is cached. */
bool page_cache_read(const struct page_cache *cache, const struct topic *topic,
                     const struct event_filter *filter,
                     const struct event_range *range, struct event_page *page);

/** Releases all memory; the cache stays usable. */
void page_cache_clear(struct page_cache *cache);

#endif
