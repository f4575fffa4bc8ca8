/*
 * Compaction -- deletes obsolete messages from read model topics: those
 * superseded by a newer message of their key, and tombstones that all consumers
 * have passed. It works in small batches, each a short transaction that uses
 * only indexes. A topic's start never moves, because a slow reader still finds
 * each key's latest message. Superseded messages wait only for consumers that
 * retract states (store/topic/previous_messages.h).
 *
 * TOPIC_COMPACTION stores the position up to which no message supersedes
 * another. It only rises. A row "reader:CONSUMER_ID" marks a consumer that
 * retracts states, so that hosts without its script wait for it too.
 */
#ifndef HOST_STORE_TOPIC_MODELS_COMPACTION_H
#define HOST_STORE_TOPIC_MODELS_COMPACTION_H

#include "base/buffer.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

#define COMPACTION_NEVER INT64_C(-1)

/** Progress in one topic. Start with all zeros, and call compaction_free. */
struct compaction {
    struct buffer topic;  /* the projection's name, as stored in messages */
    struct buffer source; /* the name that consumers use, "read-model:..." */
    int64_t through;      /* last compacted position, or COMPACTION_NEVER */
    int64_t reached;      /* last examined position; may exceed `through` */
    int64_t mark;         /* last readable position */
    int64_t swept; /* deletable tombstones up to this position are gone */
};

struct compaction_policy {
    /* Delete only messages that were superseded before this point in time,
     * judged by the newer message's timestamp. INT64_MAX: no restriction. */
    int64_t before_us;
    /* Delete tombstones written before this point in time. INT64_MIN: keep all
     * tombstones. */
    int64_t tombstones_us;
    size_t messages; /* batch size */
};

struct compaction_report {
    int64_t passed;  /* messages examined */
    int64_t deleted; /* messages deleted */
    int64_t work_us; /* duration without the commit */
    int64_t cost_us; /* duration with the commit; neither includes lock waits */
    bool more;       /* another batch is due at once */
};

/** The slowest consumer, which limits the deletion of messages. */
struct compaction_holder {
    bool found; /* the topic has a subscriber */
    int64_t position;
    struct buffer type, name;
};

/** Moves to the next non-empty topic by name, or to the first one. *found is
 * false if there is none. */
enum status compaction_next(struct db *db, struct compaction *compaction,
                            bool *found, struct diag *diag) MUST_CHECK;

/** Deletes one batch of superseded messages. CONFLICT, with nothing done, if
 * another host is compacting the topic. */
enum status compaction_step(struct db *db,
                            const struct compaction_policy *policy,
                            struct compaction *compaction,
                            struct compaction_report *report,
                            struct diag *diag) MUST_CHECK;

/** Deletes one batch of tombstones after compaction->swept, and advances
 * compaction->swept. It stops at the compacted position, the lowest checkpoint,
 * or the first tombstone that is too recent. */
enum status compaction_sweep(struct db *db,
                             const struct compaction_policy *policy,
                             struct compaction *compaction,
                             struct compaction_report *report,
                             struct diag *diag) MUST_CHECK;

/** Finds the consumer with the lowest checkpoint in a "read-model:..."
 * topic. */
enum status compaction_slowest(struct db *db, struct text source,
                               struct compaction_holder *holder,
                               struct diag *diag) MUST_CHECK;
void compaction_holder_free(struct compaction_holder *holder);

/**
 * Makes compaction keep each message until the consumer has applied the message
 * that supersedes it. Call it in each transaction that
 * creates or lowers its checkpoints in `source`. It locks the topic's progress,
 * so a concurrent compaction either commits first or sees the checkpoints.
 */
enum status compaction_hold_take(struct db *db, const struct names *names,
                                 const char *consumer_id, const char *source,
                                 struct diag *diag) MUST_CHECK;

/** Whether the consumer has taken a hold since it was subscribed. */
enum status compaction_hold_exists(struct db *db, const char *consumer_id,
                                   bool *exists, struct diag *diag) MUST_CHECK;

/** Finds the holding consumer that needs the oldest messages of `source`.
 * Compaction may advance to holder->position. Call compaction_holder_free
 * afterwards. */
enum status compaction_hold(struct db *db, struct text source,
                            struct compaction_holder *holder,
                            struct diag *diag) MUST_CHECK;

/** Finds the time of the first readable message that is not compacted yet, or 0
 * if there is none. */
enum status compaction_waiting(struct db *db,
                               const struct compaction *compaction,
                               int64_t *since_us, struct diag *diag) MUST_CHECK;

void compaction_free(struct compaction *compaction);

/* A row of TOPIC_COMPACTION with this prefix and a projection's name holds the
 * position up to which its tombstones have expired. */
#define COMPACTION_EXPIRED "rebuilt:"

/** Lets compaction delete the topic's current tombstones once every subscriber
 * has read them. Their states come from an earlier declaration, which a later
 * reader would not understand. The projection's checkpoints must be locked. */
enum status compaction_expire_tombstones(struct db *db,
                                         const struct names *names,
                                         const char *projection,
                                         struct diag *diag) MUST_CHECK;

#endif
