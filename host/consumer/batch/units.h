/*
 * Units -- calls the applier for the units of a batch, and isolates failures.
 */
#ifndef HOST_CONSUMER_BATCH_UNITS_H
#define HOST_CONSUMER_BATCH_UNITS_H

#include "consumer/core/consumer.h"

/**
 * Runs consumer->batch.units, all at once or each under a savepoint. A unit
 * whose key is held (in consumer->batch.newly, or in `held`) is passed to
 * `waits`; a failed one to `fails`, which says how its key is held from then
 * on; an applied one to `done`. *repeat asks for a rollback and a repetition
 * with `careful`. When the batch has run for too long, the units of the
 * messages that are left are taken off consumer->batch.units.
 */
struct units_run {
    bool per_unit;
    const struct failure *refused; /* not NULL: their commit was refused, so
                                      none is applied and each fails of this */
    const struct undelivered_keys *held; /* may be NULL */
    void (*done)(struct consumer *consumer, void *arg, size_t unit);
    enum key_hold (*fails)(struct consumer *consumer, void *arg, size_t unit,
                           const struct failure *failure);
    void (*waits)(struct consumer *consumer, void *arg, size_t unit,
                  enum key_hold hold);
    /* told when the units were run, before what they write together is sent:
     * what it queues theirs may undo. May be told of a run that is repeated. */
    enum status (*ran)(struct consumer *consumer, void *arg, struct diag *diag);
    void *arg; /* for the four; `done` and `ran` may be NULL */
};

enum status units_apply(struct consumer *consumer, const struct units_run *run,
                        bool *repeat, struct diag *diag) MUST_CHECK;

/** Whether the batch, which began at consumer->batch.began, has run so long
 * that it ends behind the message in hand: others wait for what it has locked.
 */
bool units_time_is_up(const struct consumer *consumer);

/** Says in the worker's slot that the calls to come are this consumer's, for
 * messages behind `after` (ATTEMPT_RETRY: for undelivered ones). */
void units_set_slot(const struct consumer *consumer, int64_t after);

/** Adds a unit to the batch. */
void units_add(struct consumer *consumer, const struct unit *unit);

void units_refusal(struct consumer *consumer, int64_t tag,
                   const struct diag *diag, struct failure *failure);

#endif
