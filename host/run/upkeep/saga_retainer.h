/*
 * Saga retainer -- schedules the deletion of completed sagas that are older
 * than sagas.keep. model/saga/saga_retention.h does the deleting.
 */
#ifndef HOST_RUN_UPKEEP_SAGA_RETAINER_H
#define HOST_RUN_UPKEEP_SAGA_RETAINER_H

#include "app/application.h"

/** Zero-initialize. */
struct saga_retainer {
    bool polled;       /* has run at least once */
    bool more;         /* more than one batch was due for deletion */
    int64_t polled_at; /* when the last check ended */
};

/** Whether a batch is due at `now`, on any monotonic clock. */
bool saga_retainer_is_due(const struct saga_retainer *retainer, int64_t now);

/** Deletes one batch in its own transaction. */
enum status saga_retainer_step(struct saga_retainer *retainer,
                               struct application *app, int64_t now,
                               struct diag *diag) MUST_CHECK;

#endif
