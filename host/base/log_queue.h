/*
 * Log queue -- a stream that never waits for a stalled reader.
 *
 * A thread writes the entries. While the reader keeps up, each caller waits
 * until its entry is written, so that a crash loses nothing. Otherwise entries
 * are queued. Entries beyond LOG_QUEUE_MAX are dropped, and a later entry
 * reports how many.
 */
#ifndef HOST_BASE_LOG_QUEUE_H
#define HOST_BASE_LOG_QUEUE_H

#include "base/attribute.h"
#include "base/log.h"

#include <signal.h>

#define LOG_QUEUE_MAX ((size_t)8 << 20) /* bytes */

struct log_queue; /* base/log_queue.c */

/** Each write to *stream is one entry. The queue and the stream last until the
 * process exits, because the thread may be blocked. Returns FAILED if the
 * thread cannot start. */
enum status log_queue_open(int fd, enum log_format format,
                           struct log_queue **queue, FILE **stream,
                           struct diag *diag) MUST_CHECK NONNULL(3, 4, 5);

/** Waits until the queued entries are written. Once *stop is nonzero, it waits
 * at most one more second. A NULL `stop` is treated as nonzero. */
void log_queue_drain(struct log_queue *queue,
                     NULLABLE const volatile sig_atomic_t *stop) NONNULL(1);

#endif
