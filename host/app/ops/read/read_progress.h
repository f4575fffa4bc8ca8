/*
 * Read progress -- determines whether a projection has applied a position.
 *
 * A checkpoint alone is not enough: it advances past undelivered messages, and
 * it is saved late on idle partitions. A position is applied when the topic has
 * no message for the projection between the checkpoint and that position, and
 * no message up to that position is undelivered. The check needs no help from
 * the owning host.
 */
#ifndef HOST_APP_OPS_READ_READ_PROGRESS_H
#define HOST_APP_OPS_READ_READ_PROGRESS_H

#include "app/application.h"

struct read_partition {
    int64_t checkpoint;
    int64_t clear;   /* no message up to this position is pending */
    int64_t pending; /* a message at or before this position is pending */
};

/** Most waits end within this time, so their checks are made for low delay. */
#define READ_PROGRESS_EAGER_US CLOCK_SECOND

/** A pending message that an earlier check of a wait has found.
 * Zero-initialize. */
struct read_obstacle {
    int partition;
    int64_t checkpoint;
    int64_t pending; /* as in struct read_partition; 0: none */
};

/** A snapshot that any number of checks can share. */
struct read_progress {
    struct application *app;
    const struct declaration *declaration;
    struct read_partition *partitions;
    char consumer_id[UUID_TEXT_LEN + 1];
    bool halted, paused, undelivered, replaying;
    /* A listener lags, but does not handle the awaited message. */
    bool only_backlog;
    bool may_raise; /* app/key_progress.h applies, and has not run yet */
    /* The sources part of the stored fingerprint if the read models come from
     * other types or another key, as during a side-by-side rebuild; otherwise
     * empty. */
    char other_sources[FINGERPRINT_PART_MAX + 1];
    bool other_key;
    bool same_shape; /* the table is known to have the declared columns */
    int64_t mark;    /* readable end of the topic; -1: not read yet */
    struct read_progress *next; /* progress in the next source topic, or NULL */
};

/** Loads the progress snapshot. Call it before reading the read models. */
enum status read_progress_load(struct read_progress *progress,
                               struct application *app,
                               const struct declaration *declaration,
                               struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/** Like read_progress_load, but the snapshot is complete only after the next
 * statement; see db_queue_query. */
enum status read_progress_queue(struct read_progress *progress,
                                struct application *app,
                                const struct declaration *declaration,
                                struct arena *arena,
                                struct diag *diag) MUST_CHECK;

/** Whether a rebuild in place has left some source's rows incomplete. */
bool read_progress_is_replaying(const struct read_progress *progress);
/** The error for a read of such rows. Returns REFUSED. */
enum status read_progress_refuse_replay(struct text projection,
                                        struct diag *diag);

/** `key` is NULL for all keys. REFUSED if a halt or a dead letter prevents the
 * position from being applied. With `past_dead_letters`, a dead letter causes
 * REFUSED only if it is at the position itself. A listener's earlier failures
 * never count. */
enum status read_progress_check(struct read_progress *progress, const char *key,
                                int64_t position, bool past_dead_letters,
                                bool *applied, struct diag *diag) MUST_CHECK;

/** Whether the consumer has a failed message that it will retry, in any of its
 * sources. */
enum status read_progress_retries(const struct read_progress *progress,
                                  bool *retries, struct diag *diag) MUST_CHECK;

/** Finds the pending message that a check has met in the first source, if any.
 * `key` is NULL for all keys. */
struct read_obstacle
read_progress_obstacle(const struct read_progress *progress, const char *key);

/** Saves a later snapshot the search for that message, unless its checkpoint
 * has moved. If the message was deleted meanwhile, a check wrongly finds it
 * pending, so use this only early in a wait. */
void read_progress_recall(struct read_progress *progress,
                          const struct read_obstacle *obstacle);

/** The position through which the key's messages were processed. */
int64_t read_progress_of(const struct read_progress *progress, struct text key);

/** The pause before the next check, in microseconds. It is a power of two that
 * grows with the wait, so that long-waiting requests are checked together. */
int64_t read_progress_interval(int64_t waited_us);

#endif
