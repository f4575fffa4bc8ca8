/*
 * Archived streams -- what readers of the event store must know about archives.
 * Only archive/ changes this state.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_ARCHIVED_STREAMS_H
#define HOST_STORE_TOPIC_EVENTS_ARCHIVED_STREAMS_H

#include "driver/db/db.h"
#include "store/topic/event_page.h"

/** The row of HIGH_WATER_MARK_STORE whose start is the last archived position.
 */
#define ARCHIVED_STREAMS_MARK TOPIC_EVENT_STORE ":archive"

/** An archive deletes no stream within this time of its closing. An append that
 * takes longer must therefore check the ends of its streams again. */
#define ARCHIVED_STREAMS_SLOW_US INT64_C(200000)

/** The events of one type in one file. */
struct archived_type {
    const char *file;
    struct text aggregate_type, event_type;
    int64_t deleted; /* from the store */
    struct text tag_rules;
    int64_t first_position, last_position; /* of the whole file */
};

/** Set the first three members, and zero the rest. */
struct archived_streams {
    struct db *db;
    struct arena *arena;
    bool used;       /* an archive was begun at some time */
    int64_t through; /* the last archived position; 0: none */
    struct archived_type *types;
    size_t ntypes;
};

/** Reads the state, in the caller's transaction if one is open. */
enum status archived_streams_read(struct archived_streams *archived,
                                  struct diag *diag) MUST_CHECK;

/** Queues a lock that keeps the state unchanged until the end of the caller's
 * write transaction. */
enum status archived_streams_hold(struct db *db, struct diag *diag) MUST_CHECK;

/** Adds a file to a list of names, unless the list has it. */
void archived_streams_list(struct buffer *files, const char *file);

/** Whether events that match the filter were deleted. Lists their files, unless
 * `files` is NULL. */
bool archived_streams_match(const struct archived_streams *archived,
                            const struct event_filter *filter,
                            struct buffer *files);

/** Lists the files of the archived streams that have one of these distinct ids,
 * and a type that the filter reads. */
enum status archived_streams_of_ids(const struct archived_streams *archived,
                                    const struct event_filter *filter,
                                    const struct text *ids, size_t count,
                                    struct buffer *files,
                                    struct diag *diag) MUST_CHECK;

/** REFUSED, marked with REFUSAL_ARCHIVED: "WHAT, because ... FILES; restore
 * ...". */
enum status archived_streams_refuse(const struct buffer *files,
                                    struct diag *diag, const char *what, ...)
    PRINTF_LIKE(3, 4);

/** Removes the remaining events of archived streams from a page. */
enum status archived_streams_skip(struct db *db, int64_t through,
                                  struct event_page *page,
                                  struct diag *diag) MUST_CHECK;

#endif
