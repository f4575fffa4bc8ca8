/*
 * Replay skips -- the messages that operators have skipped for a projection.
 * Only replays read this record. A rebuild copies it to the consumer's skipped
 * messages (skipped.h), which a host deletes once it has passed them.
 *
 * The record belongs to the projection's name, so both versions of a
 * side-by-side rebuild share it. Every function needs a transaction.
 */
#ifndef HOST_ENGINE_ROWS_REPLAY_SKIPS_H
#define HOST_ENGINE_ROWS_REPLAY_SKIPS_H

#include "engine/rows/skipped.h"

struct letters; /* engine/rows/dead_letter.h */
struct topics;  /* store/topic/topic.h */

/** The corrections of the loaded scripts. Zeroed if there are no scripts. */
struct corrections {
    /** Returns 0 if the message has no correction. */
    int64_t (*digest)(const void *types, struct text type,
                      const struct uuid *id);
    const void *types;
};

/** All pointers are borrowed. */
struct replay_skips {
    struct db *db;
    const struct names *names;
    const char *consumer; /* the projection or its shadow */
    struct corrections corrections;
    /* only for replays */
    const struct topics *topics;
    bool retracts; /* it must apply every message of a read model topic */
};

/** Records the dead letters of one source, which were read with their types. */
enum status replay_skips_record(const struct replay_skips *record,
                                const struct letters *letters, bool every_key,
                                struct diag *diag) MUST_CHECK;

/** Fills `skips` with the messages that a replay of `source` leaves out. A
 * message is replayed if it has got a correction since it was skipped, or if a
 * table source has another event at its position. */
enum status replay_skips_read(const struct replay_skips *record,
                              const char *source, struct skips *skips,
                              struct diag *diag) MUST_CHECK;

/** Makes a consumer that starts a replay skip those messages. With `forget`,
 * deletes the record instead. The caller must hold the checkpoint locks of the
 * live projection, so that no operator adds a skip meanwhile. */
enum status replay_skips_start(const struct replay_skips *record,
                               const char *consumer_id,
                               const char *const *sources, size_t nsources,
                               bool forget, struct diag *diag) MUST_CHECK;

/** Deletes the record of one source, or of all if `source` is NULL. It does
 * nothing for the name of a shadow. */
enum status replay_skips_forget(struct db *db, const char *projection,
                                const char *source,
                                struct diag *diag) MUST_CHECK;

#endif
