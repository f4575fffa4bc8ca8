/*
 * Saga wait -- the deadlines by which a saga with steps waits: the timeout of
 * the awaited message, and the wake-up for the outcomes of its calls.
 */
#ifndef HOST_MODEL_SAGA_SAGA_WAIT_H
#define HOST_MODEL_SAGA_SAGA_WAIT_H

#include "model/saga/saga_batch.h"

struct saga_wait {
    struct saga_batch *batch;
    struct saga_slot *slot;
    const struct message *cause;
    struct text origin; /* see saga_fresh_keep_origin */
};

/** Sets the timeout of the slot's awaited row. `at_us` is a delay if
 * `relative`, and otherwise a time. */
enum status saga_wait_set(const struct saga_wait *wait, bool relative,
                          int64_t at_us, struct diag *diag) MUST_CHECK;
void saga_wait_cancel(const struct saga_wait *wait);
/** Deletes all deadlines of the saga. */
void saga_wait_clear(const struct saga_wait *wait);

/** Sets the wake-up if no job will: for a held compensation, whose call may end
 * without an outcome, and for an outcome that the saga's end has left over. */
enum status saga_wait_for_calls(const struct saga_wait *wait,
                                struct diag *diag) MUST_CHECK;

#endif
