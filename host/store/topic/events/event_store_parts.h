/*
 * Event store parts -- the internals of an open event store, for the files that
 * implement store/topic/events/append.h. Only this folder includes it.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_EVENT_STORE_PARTS_H
#define HOST_STORE_TOPIC_EVENTS_EVENT_STORE_PARTS_H

#include "store/topic/events/event_store.h"
#include "store/topic/events/event_tags.h"
#include "store/topic/topic_parts.h"

/** The stream statements of one table. */
struct stream_sql {
    struct buffer text;
    struct db_sql sql; /* reads the streams' last sequence numbers */
    struct buffer read_text;
    struct db_sql read; /* reads one stream */
    struct buffer many_text;
    struct db_sql many; /* reads several streams */
    struct buffer tails_text;
    struct db_sql tails; /* PostgreSQL; filled on first use */
    struct buffer next_text;
    struct db_sql next; /* numbers one event; filled on first use */
    struct buffer insert_text;
    struct db_sql insert; /* follows `next` */
    struct buffer check_text;
    struct db_sql check; /* checks a queued append; filled on first use */
    struct buffer at_text;
    struct db_sql at; /* reads events by position */
};

struct event_store {
    struct topic topic;
    struct stream_sql *streams; /* indexed like the topic's tables */
    struct arena own_names;     /* keys of topic.own */
    struct map scratch_streams; /* scratch space for one append call */
    /* whether appends lock their tags before they draw positions */
    enum { TAGS_NONE, TAGS_UNKNOWN, TAGS_WATCHED } tags;
    char tag_key[TAG_DIGEST_LEN + 1];
    int64_t tag_triggers; /* see event_tags_trust */
    int64_t races_lost;   /* db_race_losses at the last append */
    bool archives;        /* see archived_events_expect */
};

#endif
