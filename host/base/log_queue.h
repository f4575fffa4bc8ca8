/*
 * Log queue -- a stream that never waits for a stalled reader.
 *
 * A thread writes the entries. While the reader keeps up, each caller waits for
 * its entry, so that a crash loses nothing. Otherwise entries are queued. Those
 * that exceed LOG_QUEUE_MAX are dropped, and a later entry counts them.
 */
#ifndef HOST_BASE_LOG_QUEUE_H
#define HOST_BASE_LOG_QUEUE_H

#include "base/log.h"

#include <signal.h>

#define LOG_QUEUE_MAX ((size_t)8 << 20) /* bytes */

struct log_queue; /* base/log_queue.c */

/** Each write to *stream is one entry. The queue and the stream last until the
 * process exits, because the thread may be blocked. FAILED: no thread. */
enum status log_queue_open(int fd, enum log_format format,
                           struct log_queue **queue, FILE **stream,
                           struct diag *diag) MUST_CHECK;

/** Waits for the queued entries: without a limit while *stop is 0, and then
 * for at most a second. `stop` may be NULL, which counts as set. */
void log_queue_drain(struct log_queue *queue,
                     const volatile sig_atomic_t *stop);

#endif
