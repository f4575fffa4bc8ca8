/*
 * Contention -- what a consumer has learned from conflicts about the streams of
 * its commands. It affects only locks and speed, never a result.
 *
 * The repetition of a lost transaction shows which streams have moved. While
 * the consumer uses such a stream, it takes turns with others that dispatch. A
 * stream that moves even then has an outside writer, so the first command of
 * each transaction is appended at once, which locks the stream.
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

/** Notes a command that was not buffered. Set `lost` first. */
void contention_bypassed(struct contention *contention, uint64_t stream,
                         bool appended);

/** Admits no command for this stream for a while. */
void contention_exclude(struct contention *contention, uint64_t stream);
bool contention_excludes(struct contention *contention, uint64_t stream);

#endif
