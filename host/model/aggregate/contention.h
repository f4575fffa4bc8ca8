/*
 * Contention -- decides from a consumer's recent conflicts whether its
 * transactions take an exclusive lock, and which commands may be buffered. It
 * affects only speed, never a result.
 */
#ifndef HOST_MODEL_AGGREGATE_CONTENTION_H
#define HOST_MODEL_AGGREGATE_CONTENTION_H

#include "base/clock.h"

/** How long a conflict has an effect. */
#define CONTENTION_US (30 * CLOCK_SECOND)

/** Starts as zero. A `stream` below is a hash of its type and id. */
struct contention {
    bool lost;     /* set it when the transaction conflicts */
    bool turn;     /* the transaction should exclude others that dispatch */
    bool cautious; /* it repeats one that lost despite its turn */
    /* private */
    bool repeats;
    bool assumes;
    int doubts;         /* the retracted assumptions */
    int64_t repetition; /* the transaction after the latest of them */
    int64_t now, lost_at, transaction, turns, turns_left;
    struct contention_note *notes;
};

void contention_free(struct contention *contention);

/** Call it once in each transaction that dispatches, with a monotonic time. */
void contention_begin(struct contention *contention, int64_t now);

/** Notes a command for a stream whose last stored event is `end`. Returns
 * whether the command may be buffered. */
bool contention_admits(struct contention *contention, uint64_t stream,
                       int64_t end);

/** Whether a command that has begun so many streams in a row may be assumed to
 * begin another. */
bool contention_trusts(const struct contention *contention, int64_t creations);

/** Notes such an assumption. Returns false if this transaction may make none.
 */
bool contention_assume(struct contention *contention);

/** Call it after a rollback. Returns whether an assumption may have caused the
 * conflict. The next transaction then makes none. */
bool contention_retract(struct contention *contention);

/** Notes a command that was not buffered. Set `lost` first. */
void contention_bypassed(struct contention *contention, uint64_t stream,
                         bool appended);

/** Admits no command for this stream for a while. */
void contention_exclude(struct contention *contention, uint64_t stream);
bool contention_excludes(struct contention *contention, uint64_t stream);

#endif
