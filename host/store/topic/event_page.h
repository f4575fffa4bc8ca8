/*
 * Event page -- reads a topic in position order. For the event store, it merges
 * the shared table and the aggregate types' own tables.
 */
#ifndef HOST_STORE_TOPIC_EVENT_PAGE_H
#define HOST_STORE_TOPIC_EVENT_PAGE_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/topic/event_shortlist.h"
#include "store/topic/first_events.h"
#include "store/topic/message.h"
#include "store/topic/topic.h"

/** What to read; empty lists mean all. Borrowed. */
struct event_filter {
    const struct text *types;
    size_t ntypes;
    const struct text *aggregates; /* aggregate types; event store only */
    size_t naggregates;
    const int64_t *partitions;
    size_t npartitions;
    struct text key; /* if .data is NULL, all keys */
    bool firsts;     /* also find each message's `first`; event store only */
    bool previous;   /* also find `previous`; read model topics only */
};

struct event_range {
    int64_t after;     /* exclusive */
    int64_t upto;      /* inclusive: the high-water mark */
    size_t limit;      /* maximum number of messages */
    size_t byte_limit; /* payload bytes; one message is always read */
};

/** Positions that had no row when they were read, but may get one. */
struct event_hole {
    int64_t first, last;
};

/** Reused from page to page; owns the bytes of its messages. */
struct event_page {
    struct arena arena;
    struct message *messages;
    size_t count;
    size_t capacity;
    size_t fits; /* estimated messages within the byte limit; 0: unknown */
    struct event_range announced; /* sent with the next commit, if .limit > 0 */
    struct event_range fetched;   /* already read ahead, if .limit > 0 */
    int64_t *ahead_partitions;    /* partitions of both ranges; empty: all */
    size_t nahead_partitions, ahead_capacity;
    bool sparse; /* the last full scan window had few matches */
    struct event_shortlist shortlist;
    struct first_events firsts;
    /** Every matching message up to this position is in the page. The
     * checkpoint may advance to this position once the page is applied. */
    int64_t through;
    /** The topic's start when the page was read: positions up to it may be
     * deleted, so a lower checkpoint has missed messages. 0 for topics without
     * retention. */
    int64_t start;
    /** Only for a source with `settle`: the holes up to `through`, in order. */
    struct event_hole *holes;
    size_t nholes;
};

enum status event_page_read(struct topic *topic, struct db *db,
                            const struct event_filter *filter,
                            const struct event_range *range,
                            struct event_page *page,
                            struct diag *diag) MUST_CHECK;
/** Announces that this page will be read after the next commit; see
 * db_announce. If the later read asks for a larger range, it still gets only
 * the announced range. */
void event_page_announce(struct topic *topic, struct db *db,
                         const struct event_filter *filter,
                         const struct event_range *range,
                         struct event_page *page);
/** Reads the announced range into the page, replacing its content, for the next
 * event_page_read. After a failure, that read runs the query again and reports
 * any error. */
void event_page_fetch(struct topic *topic, struct db *db,
                      const struct event_filter *filter,
                      struct event_page *page);
/** Appends a copy of a message of another page. */
void event_page_add(struct event_page *page, const struct message *message);
/** Discards the announced and the fetched range. */
void event_page_cancel(struct event_page *page);
/** Like event_page_cancel, but also discards the shortlist and the first
 * events, because a failover may have lost events. */
void event_page_forget(struct event_page *page);
/** Frees the messages, unless they were fetched for the next read. */
void event_page_trim(struct event_page *page);
void event_page_free(struct event_page *page);

/** Counts up to `limit` matching messages in (after, upto], for the lag in
 * `status`. */
enum status event_page_count(struct topic *topic, struct db *db,
                             const struct event_filter *filter, int64_t after,
                             int64_t upto, int64_t limit, int64_t *count,
                             struct diag *diag) MUST_CHECK;

#endif
