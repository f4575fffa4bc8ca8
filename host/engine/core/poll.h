/*
 * Poll -- reads a consumer's next page. The page covers the leased partitions
 * with the lowest checkpoint, and ends at the high-water mark at the latest.
 */
#ifndef HOST_ENGINE_CORE_POLL_H
#define HOST_ENGINE_CORE_POLL_H

#include "engine/core/consumer.h"

/** The partitions that are read together, and the range. */
struct poll {
    int64_t *partitions; /* in the consumer's arena */
    size_t npartitions;
    int64_t after;
    int64_t upto;    /* position of the next group of partitions */
    int64_t mark;    /* the high-water mark that the caller passed */
    bool waits;      /* no page yet, because the read from the source is still
                        running */
    bool narrowed;   /* the partitions without a message were removed */
    int64_t keyless; /* if so, the messages without keys that it counts */
};

bool poll_has(const struct poll *poll, int partition);

/** The filter of a page for all leased partitions. */
struct event_filter poll_filter(const struct consumer *consumer);

/** Reads the next page into consumer->page, and fills *poll. *found is false
 * when all partitions have reached `mark`. A found page is empty if its range
 * holds no relevant message. */
enum status poll_page(struct consumer *consumer, int64_t mark,
                      struct poll *poll, bool *found,
                      struct diag *diag) MUST_CHECK;

/** Lets the query for the page after `through` be sent with the coming
 * commit. */
void poll_announce(struct consumer *consumer, const struct poll *poll,
                   int64_t through);

/** Reads the page of `poll` again, with at most `limit` messages. */
enum status poll_read(struct consumer *consumer, const struct poll *poll,
                      size_t limit, struct diag *diag) MUST_CHECK;

/** Receives the announced page, so that the next poll_page needs no query. */
void poll_fetch(struct consumer *consumer, const struct poll *poll);

#endif
