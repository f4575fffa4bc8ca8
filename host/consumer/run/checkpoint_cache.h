/*
 * Standing -- where a consumer stands: what memory knows of its checkpoints and
 * of what its undelivered messages hold, taken from the database, and what was
 * reached over empty stretches, brought there. What a batch passes is moved by
 * consumer/run/page.h and consumer/batch/pending_commit.h.
 */
#ifndef HOST_CONSUMER_RUN_CHECKPOINT_CACHE_H
#define HOST_CONSUMER_RUN_CHECKPOINT_CACHE_H

#include "consumer/core/consumer.h"

/** Takes state, checkpoints and holds into memory, in the caller's transaction.
 * REFUSED as checkpoint_read. */
enum status checkpoint_cache_load(struct consumer *consumer,
                                  struct diag *diag) MUST_CHECK;

/** Takes only what is held by undelivered messages, in a transaction of its
 * own. */
enum status checkpoint_cache_read_holds(struct consumer *consumer,
                                        struct diag *diag) MUST_CHECK;

/** A batch begins: where it stands now is where it stood before that one. */
void checkpoint_cache_begin_page(struct consumer *consumer);

/** Forgets the newest batch, as if its answer had never come (testing kit):
 * memory stands where it stood before, the database does not. */
void checkpoint_cache_forget_last_batch(struct consumer *consumer);

/** Whether something was reached and not saved for long, or not although the
 * topic begins behind what is saved by now. */
bool checkpoint_cache_save_is_due(const struct consumer *consumer,
                                  int64_t topic_start);

/** Saves positions that were reached over empty stretches, and ends what is in
 * flight or counted for an attempt that will not be made. Statuses as
 * step_consumer. */
enum status checkpoint_cache_save(struct consumer *consumer,
                                  struct diag *diag) MUST_CHECK;

/** Reads state and checkpoints again, after another owner moved them, the
 * leases have changed, or a connection was lost. */
enum status checkpoint_cache_reload(struct consumer *consumer,
                                    struct diag *diag) MUST_CHECK;

#endif
