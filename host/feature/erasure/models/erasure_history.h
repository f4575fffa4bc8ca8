/*
 * Erasure history -- erases the states in a projection's topic. A state that
 * the folds pass through takes their result, and any other is merged.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_HISTORY_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_HISTORY_H

#include "feature/erasure/models/erasure_fold.h"

struct erasure_history {
    struct erasure_fold *fold;
    struct map states; /* digest of key and state -> its first record */
    struct erasure_twin *twins; /* by record */
};

void erasure_history_init(struct erasure_history *history,
                          struct erasure_fold *fold);

/** Notes the states of a key after one message. `others` is that message, or
 * NULL if it is the subject's. */
void erasure_history_pair(struct erasure_history *history, struct text key,
                          struct text original, struct text erased,
                          const struct message *others);

/** Ends the pairing. Returns whether every record has a certain result. */
bool erasure_history_finish(struct erasure_history *history);

/** Erases the other records, after the rows. `merges` is by model. */
void erasure_history_merge(struct erasure_history *history,
                           struct erasure_merge *merges);

void erasure_history_free(struct erasure_history *history);

#endif
