/*
 * Skipped messages -- messages that a consumer skips permanently. They are
 * stored so that no instance attempts them again. Replays have a record of
 * their own (replay_skips.h).
 */
#ifndef HOST_ENGINE_ROWS_SKIPPED_H
#define HOST_ENGINE_ROWS_SKIPPED_H

#include "base/arena.h"
#include "base/map.h"
#include "driver/db/db.h"
#include "engine/rows/failure.h"
#include "store/schema/names.h"
#include "store/topic/message.h"

/** The skips of one consumer and source within a range of positions. */
struct skips {
    struct arena arena;
    struct map entries; /* "position:key", or "position" for every key */
};

/** One skip to record. */
struct skip {
    int partition;
    int64_t position;
    struct text key; /* if .data is NULL, there is no key */
    bool every_key;  /* for all keys of the message */
    /* The message and its failure, for the log. NULL unless an error policy
     * caused the skip. */
    const struct message *message;
    const struct failure *failure;
};

/** Queues the insert of a skip, in the caller's transaction. It is idempotent,
 * because the row id is derived from consumer, source, partition, position and
 * key. */
enum status skips_record(struct db *db, const char *consumer_id,
                         const char *source, const struct skip *skip,
                         struct diag *diag) MUST_CHECK;

/** Queues bulk inserts for the skips of one consumer and source that are not
 * stored yet. The caller must hold the checkpoint locks, so that no other
 * process records the same skips. `arena` holds the values until they are
 * sent. */
enum status skips_record_all(struct db *db, const struct names *names,
                             const char *consumer_id, const char *source,
                             const struct skip *skips, size_t count,
                             struct arena *arena, struct diag *diag) MUST_CHECK;

/** Queues the delete of skips that are no longer needed: all partitions have
 * passed `position`, and no undelivered message refers to them. */
enum status skips_forget(struct db *db, const char *consumer_id,
                         const char *source, int64_t position,
                         struct diag *diag) MUST_CHECK;

/** If key.data is NULL, the message is skipped for all its keys. */
void skips_add(struct skips *skips, int64_t position, struct text key);
enum status skips_read(struct db *db, const char *consumer_id,
                       const char *source, int64_t after, int64_t upto,
                       struct skips *skips, struct diag *diag) MUST_CHECK;
/** Whether the message at `position` is skipped for `key`. If key.data is NULL,
 * whether it is skipped for all its keys. */
bool skips_hold(const struct skips *skips, int64_t position, struct text key);
/** Whether the message at `position` is skipped for any of its keys. */
bool skips_hold_any(const struct skips *skips, int64_t position);
void skips_clear(struct skips *skips);
void skips_free(struct skips *skips);

#endif
