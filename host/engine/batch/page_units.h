/*
 * Page units -- turns the messages of a page into units, one for each key that
 * belongs to the page's partitions. The page ends early at a message whose key
 * function fails, or when it has enough work for one transaction.
 */
#ifndef HOST_ENGINE_BATCH_PAGE_UNITS_H
#define HOST_ENGINE_BATCH_PAGE_UNITS_H

#include "engine/core/poll.h"
#include "engine/core/recorded.h"

/**
 * Fills consumer->batch.units from consumer->page, and adds rows or skips for
 * keyless messages. If lock->skipped is set, the caller has read
 * consumer->batch.skips. *through is the position to which the checkpoints may
 * advance. A failing key function is recorded, not returned.
 */
enum status page_units(struct consumer *consumer, const struct poll *poll,
                       const struct checkpoint_lock *lock,
                       const struct recorded *recorded, int64_t *through,
                       struct diag *diag) MUST_CHECK;

/** Returns the key of a message for a consumer without a key function; .data is
 * NULL if there is no key. The text lives as long as the page. */
struct text page_units_key(struct consumer *consumer,
                           const struct message *message);

#endif
