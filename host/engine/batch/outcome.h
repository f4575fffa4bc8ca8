/*
 * Outcome -- applies the consumer's failure policy to a failed message: retry
 * later, dead letter, halt or skip.
 */
#ifndef HOST_ENGINE_BATCH_OUTCOME_H
#define HOST_ENGINE_BATCH_OUTCOME_H

#include "engine/core/consumer.h"

struct outcome {
    bool skip; /* the message is skipped and gets no row */
    /* the undelivered row to record, unless `skip` is set */
    struct undelivered_entry entry;
    /* how later messages of the key are blocked */
    enum key_hold hold;
};

/** The time of the next attempt after `failures` failures. */
int64_t outcome_retry_at(const struct retry_policy *retry,
                         const struct message *message, int failures,
                         int64_t now_us);

/**
 * The outcome of a unit's failure number `failures`. The failure is copied into
 * the batch's arena. `unresolved` says that the message's keys are unknown. If
 * on_error raises or returns an invalid policy, that is logged and the consumer
 * halts.
 */
struct outcome outcome_of(struct consumer *consumer, const struct unit *unit,
                          int failures, bool unresolved,
                          const struct failure *failure);

#endif
