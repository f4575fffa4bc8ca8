/*
 * Erasure strays -- reports the events with an erased value that no index
 * finds: personal events without a subject, and events of other types that
 * refer to the subject. --scan reads them between two transactions.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_STRAYS_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_STRAYS_H

#include "feature/erasure/erasure_work.h"

/** Starts as zero, and outlives the transactions of a run. The list lives in
 * the report's arena. */
struct erasure_strays {
    struct erasure_stray *items;
    size_t count;
    bool read;
};

/** Reports an event without a subject, and leaves it to a later run. `own`: its
 * key is the subject. */
void erasure_strays_add_orphan(struct erasure_work *work, struct text id,
                               struct text type, bool own);

/** Reports the events outside the subject's streams. If they must be read
 * first, it rolls the transaction back, reads them and returns CONFLICT. */
enum status erasure_strays_check(struct erasure_work *work,
                                 struct diag *diag) MUST_CHECK;

#endif
