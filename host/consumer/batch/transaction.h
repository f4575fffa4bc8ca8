/*
 * Transaction -- the processing transaction.
 */
#ifndef HOST_CONSUMER_BATCH_TRANSACTION_H
#define HOST_CONSUMER_BATCH_TRANSACTION_H

#include "consumer/core/consumer.h"

/** Begins, locks and compares. *run is false when the consumer is paused or
 * halted, or no partition is held; the transaction is then over. */
enum status transaction_begin(struct consumer *consumer, bool *run,
                              struct checkpoint_lock *lock,
                              struct diag *diag) MUST_CHECK;

/** Sends what is queued, within the time of a handler call unless it went out
 * unit by unit, and commits. */
enum status transaction_commit(struct consumer *consumer, bool per_unit,
                               struct diag *diag) MUST_CHECK;

/** How far the search for what is refused has come; all zero at first. */
struct transaction_search {
    bool per_unit;                 /* unit by unit now */
    bool split;                    /* good one by one, refused together */
    const struct failure *refused; /* see struct units_run */
    struct failure failure;        /* that one */
};

/** After an attempt that did not commit: rolls back, and says how to go on.
 * `status` is what it gave, and comes back when there is nothing left to try.
 * `single`: it was about one message, so there is nothing to split.
 * *conflicts counts those in a row, and connections lost in the attempt: a
 * batch that met some comes back with its status and is to be split, a message
 * that met ten alone counts as failed (design 3). The caller sets it to 0 after
 * a commit. */
enum status transaction_search_on(struct consumer *consumer,
                                  struct transaction_search *search,
                                  enum status status, bool single,
                                  int *conflicts,
                                  const struct diag *diag) MUST_CHECK;

/** Before an attempt: after as many lost connections as a message may cost, it
 * has failed, and is not run again. */
void transaction_search_resume(struct transaction_search *search,
                               int conflicts);

#endif
