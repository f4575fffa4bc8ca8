/*
 * Source feed -- does all I/O of one source on a thread, so that a slow source
 * delays only its own readers. A source that borrows the host's connection has
 * no thread, and each call does its work at once. One thread calls these
 * functions.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_FEED_H
#define HOST_STORE_SOURCE_SOURCE_FEED_H

#include "store/source/source_chunk.h"
#include "store/source/source_mark.h"
#include "store/source/source_watch.h"

struct source_feed; /* store/source/source_feed.c */

/** A request and its result. Allocate it with mem_alloc. The caller may read
 * the result once source_feed_wait has returned true. */
struct source_job {
    struct source_request request;
    struct arena arena; /* for the request's lists */
    enum status status;
    struct diag error;
    struct source_chunk chunk;

    /* These fields are guarded by the feed's mutex. */
    struct source_job *next;
    bool done, abandoned;
};

/** The result of the latest poll. */
struct source_report {
    struct source_state state; /* of the latest successful poll */
    int64_t began; /* monotonic start of the latest poll; 0: none has ended */
    enum status status;
    struct diag error;
};

struct source_feed_options {
    const struct source_declaration *declared; /* copied */
    struct source_place place;                 /* copied */
    int partitions;
    /* The values that earlier runs stored for the source. */
    int64_t mark, origin;
    bool saw_all;
    struct source_anchor anchor;
    /* With `wake`, the thread polls without being asked, and calls `wake` when
     * there is news. */
    int64_t poll_min_us, poll_max_us;
    void (*wake)(void *arg);
    void *wake_arg;
    struct source_watch
        *watch; /* polls while the source is idle; may be NULL */
    /* A source that has not passed `mark` is idle from its first poll on. */
    bool starts_idle;
};

/** Does not connect yet. FAILED if the thread cannot start. */
enum status source_feed_new(const struct source_feed_options *options,
                            struct source_feed **feed,
                            struct diag *diag) MUST_CHECK;
/** Drop all jobs first. Does not wait for a source that hangs. NULL is
 * allowed. */
void source_feed_free(struct source_feed *feed);

/** Makes the thread disconnect until it has work. NULL is allowed. */
void source_feed_rest(struct source_feed *feed);

/** Asks for a poll that begins after this call, and waits for it at most
 * `wait_us`. `checkpoint` is as for source_mark_poll. */
void source_feed_poll(struct source_feed *feed, int64_t checkpoint,
                      int64_t wait_us);
/** Likewise, but a feed that starts idle only waits for its first poll. */
void source_feed_start(struct source_feed *feed, int64_t wait_us);
/** See source_await_unlocked. */
void source_feed_await_unlocked(struct source_feed *feed, int64_t since);
/** Reports an error if the source has not answered for a long time. */
void source_feed_report(struct source_feed *feed, struct source_report *report);

void source_feed_submit(struct source_feed *feed, struct source_job *job);
/** Whether the job is done, after waiting at most `wait_us`. */
bool source_feed_wait(struct source_feed *feed, const struct source_job *job,
                      int64_t wait_us);
/** Frees the job, now or when it ends. NULL is allowed. */
void source_feed_drop(struct source_feed *feed, struct source_job *job);

#endif
