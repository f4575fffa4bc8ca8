/*
 * Missed -- turns the events that a consumer missed without a handler into
 * plain dead letters (engine/rows/missed_range.h).
 */
#ifndef HOST_ENGINE_STEP_MISSED_H
#define HOST_ENGINE_STEP_MISSED_H

#include "engine/core/consumer.h"

/** Whether missed_step may have work. It runs no statement. */
bool missed_is_due(const struct consumer *consumer);

/** Writes one batch, and sets *worked if there was one. `key` identifies the
 * consumer's key function, as in struct missed_edge. FENCED as for a page. */
enum status missed_step(struct consumer *consumer, int64_t key, bool *worked,
                        struct diag *diag) MUST_CHECK;

/** In a batch of retries: gives `damage` to each row whose handler a rollback
 * has removed, so that it becomes a dead letter. So does a missed event whose
 * handler is absent again. */
enum status missed_mark_rows(struct consumer *consumer,
                             struct undelivered_row *rows, size_t count,
                             struct diag *diag) MUST_CHECK;

#endif
