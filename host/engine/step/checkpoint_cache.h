/*
 * Checkpoint cache -- loads the in-memory copy of a consumer's state,
 * checkpoints and blocked keys, and saves progress past irrelevant messages.
 * Batches advance the copy in engine/step/page.c and
 * engine/batch/pending_commit.c.
 */
#ifndef HOST_ENGINE_STEP_CHECKPOINT_CACHE_H
#define HOST_ENGINE_STEP_CHECKPOINT_CACHE_H

#include "engine/core/consumer.h"

/** Reads the state, checkpoints and blocked keys in the caller's transaction.
 * REFUSED as checkpoint_read. */
enum status checkpoint_cache_load(struct consumer *consumer,
                                  struct diag *diag) MUST_CHECK;

/** Reads only the blocked keys, in its own transaction. */
enum status checkpoint_cache_read_holds(struct consumer *consumer,
                                        struct diag *diag) MUST_CHECK;

/** Remembers the checkpoints before a page is applied. */
void checkpoint_cache_begin_page(struct consumer *consumer);

/** Advances all partitions of this process to `position`, in memory only. */
void checkpoint_cache_pass(struct consumer *consumer, int64_t position);

/** Drops unsaved progress, pages and states, which may come from a server whose
 * latest commits are lost. The consumer must be reloaded before its next step.
 */
void checkpoint_cache_forget(struct consumer *consumer);

/** For the testing kit: restores the cache to before the latest batch, as if
 * the reply to its commit had been lost. */
void checkpoint_cache_forget_last_batch(struct consumer *consumer);

/** Whether unsaved progress is old, or a stored checkpoint is below the topic's
 * start. */
bool checkpoint_cache_save_is_due(const struct consumer *consumer,
                                  int64_t topic_start);

/** Waits for the pending commit, deletes counts of attempts that will not be
 * made, and saves progress past irrelevant messages. Statuses as
 * step_consumer. */
enum status checkpoint_cache_save(struct consumer *consumer,
                                  struct diag *diag) MUST_CHECK;

/** Loads the cache again, after another process moved the checkpoints, the
 * leases changed or the connection was lost. */
enum status checkpoint_cache_reload(struct consumer *consumer,
                                    struct diag *diag) MUST_CHECK;

#endif
