/*
 * Source mark -- finds the position up to which a source has no row left to
 * commit. The mark never passes the highest committed position, because a crash
 * of the server can hand out a higher position a second time. A gap below that
 * position is final according to the source's rule: see
 * docs/reference/rules/sources.md.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_MARK_H
#define HOST_STORE_SOURCE_SOURCE_MARK_H

#include "store/source/source_anchor.h"
#include "store/source/source_archives.h"
#include "store/source/source_inspect.h"
#include "store/topic/append_lock.h"
#include "store/topic/high_water_mark.h"

/** The result of a poll. */
struct source_state {
    struct high_water_mark mark;
    /* The highest position that the source is known to have handed out. A
     * checkpoint above it reveals a restored source. */
    int64_t drawn;
    int64_t origin; /* the lowest position ever seen; 0: none yet */
    struct source_anchor anchor;
    /* Monotonic time when the source was last found below its mark, or with
     * other rows than the anchor's. 0: never. */
    int64_t restored_at;
    /* The mark has passed the rows that the first poll found. */
    bool complete;
    bool settles; /* the mark only waits for gaps to expire */
    bool indexed;
    /* The monotonic start of the latest poll that has checked for locks and
     * found none, and a description of a lasting lock, or "". */
    int64_t unlocked_at;
    char locked[APPEND_LOCK_REASON_SIZE];
    struct source_findings findings;
    struct source_doubts doubts; /* the latest of each kind */
    bool saw_all;                /* see source_inspect_visibility */
    const char *rule;            /* static name of the gap rule, for `status` */
    char blocked[MARK_BLOCKED_SIZE];     /* what keeps the mark below the end */
    char archives[SOURCE_ARCHIVES_SIZE]; /* see source_archives_list */
    int64_t archives_version; /* changes with them; 0: there are none */
};

#define SOURCE_MARK_SIGHTINGS 32

/** An end of the source, and the monotonic time at which it was seen. */
struct source_sighting {
    int64_t end, at;
};

/** Kept between polls and across connections. Starts as all zeros. */
struct source_mark {
    struct source_state state;
    bool polled;
    /* The mark at the last check of the anchor. 0 makes the next poll check. */
    int64_t anchored;
    int64_t first_end; /* the end at the first poll */
    int64_t lowest;    /* the lowest position at the last poll; 0: no rows */
    /* State of the lock-holder rule. No transaction can add a row up to
     * position `released`. `released` rises to `awaited` once the transactions
     * in `holders` have ended. */
    int64_t released, awaited;
    int64_t awaited_at; /* monotonic time when `awaited` was set */
    struct buffer holders;
    /* State of the time rule. Gaps up to position `settled` are old enough to
     * be final. */
    int64_t settled;
    struct source_sighting sightings[SOURCE_MARK_SIGHTINGS];
    size_t nsightings;
};

/** Call it after source_table_open. CONFIG if no rule can protect the source's
 * readers from skipping a row. */
enum status source_mark_check(struct source_table *table,
                              struct diag *diag) MUST_CHECK;

/** CONFIG if a position is below 1. Each poll checks this too. */
enum status source_mark_check_positions(struct source_table *table,
                                        struct diag *diag) MUST_CHECK;

/** Whether the table's generator is known to be below its highest position. */
enum status source_mark_find_reset(struct source_table *table, bool *reset,
                                   struct diag *diag) MUST_CHECK;

/** Updates mark->state. `checkpoint` is the highest position that a consumer
 * has read, if known. */
enum status source_mark_poll(struct source_mark *mark,
                             struct source_table *table, int64_t checkpoint,
                             struct diag *diag) MUST_CHECK;

/** Updates only mark->state.mark.start, after a page was read. */
enum status source_mark_poll_start(struct source_mark *mark,
                                   struct source_table *table,
                                   struct diag *diag) MUST_CHECK;

void source_mark_free(struct source_mark *mark);

#endif
