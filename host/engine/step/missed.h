/*
 * Missed -- turns the events that a consumer missed without a handler into
 * plain dead letters (engine/rows/missed_range.h).
 */
#ifndef HOST_ENGINE_STEP_MISSED_H
#define HOST_ENGINE_STEP_MISSED_H

#include "engine/core/consumer.h"
#include "engine/rows/deadline.h"

/** Whether missed_step may have work. It runs no statement. */
bool missed_is_due(const struct consumer *consumer);

/** Writes one batch, and sets *worked if there was one. `key` identifies the
 * consumer's key function, as in struct missed_edge. FENCED as for a page. */
enum status missed_step(struct consumer *consumer, int64_t key, bool *worked,
                        struct diag *diag) MUST_CHECK;

/** In a batch of retries: gives `damage` to each row whose handler is absent,
 * so that it becomes a dead letter. */
void missed_mark_rows(struct consumer *consumer, struct undelivered_row *rows,
                      size_t count);

/** In a batch of deadlines: sets held[i] if the saga of rows[i] has a missed
 * event. Sets *pending instead while dead letters remain to be written. */
enum status missed_hold(struct consumer *consumer, const struct deadline *rows,
                        size_t count, bool *held, bool *pending,
                        struct diag *diag) MUST_CHECK;

#endif
