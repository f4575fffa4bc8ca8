/*
 * Keyless -- a message whose key function failed has a row in each partition
 * that read it. Each instance counts the attempts of its own rows, so the rows
 * can differ after a takeover. They must agree again to be retried as one
 * message.
 */
#ifndef HOST_ENGINE_BATCH_KEYLESS_H
#define HOST_ENGINE_BATCH_KEYLESS_H

#include "engine/core/consumer.h"
#include "engine/rows/undelivered.h"

/** For each keyless message in `due`, queues updates that make its rows in this
 * process's partitions equal the row with the most failures. If *changed is
 * set, the caller must read the rows again. */
enum status keyless_align(struct consumer *consumer,
                          const struct undelivered_row *due, size_t count,
                          bool *changed, struct diag *diag) MUST_CHECK;

/** Blocks the key that the retry of `row` has found, if an earlier undelivered
 * message of that key is not among the batch's rows, `due`. */
enum status keyless_hold(struct consumer *consumer,
                         const struct undelivered_row *row, struct text key,
                         const struct undelivered_row *due, size_t count,
                         struct diag *diag) MUST_CHECK;

#endif
