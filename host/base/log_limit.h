/*
 * Log limit -- rate-limits similar lines (see log.h), so that a repeating
 * failure does not flood the log. The first few pass, and then one per
 * LOG_LIMIT_PAUSE, with the number suppressed before it. The last suppressed
 * line is kept and written later. It is thread-safe. It writes nothing itself;
 * log.c does.
 */
#ifndef HOST_BASE_LOG_LIMIT_H
#define HOST_BASE_LOG_LIMIT_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/clock.h"

#include <stdbool.h>

#define LOG_LIMIT_FIRST 5                   /* lines written without limit */
#define LOG_LIMIT_PAUSE (30 * CLOCK_SECOND) /* interval between later lines */
#define LOG_LIMIT_QUIET (60 * CLOCK_SECOND) /* silence that ends limiting */
#define LOG_LIMIT_KINDS 256                 /* kinds of line tracked at once */

struct log_limit; /* base/log_limit.c */

/** A suppressed line, kept so that it can be written later. */
struct log_line {
    int level;
    int64_t at;       /* time of the logged event */
    int64_t position; /* 0: none */
    struct buffer message;
    /* The .data of an absent value is NULL. */
    struct buffer consumer, topic, message_id, fields;
};

struct log_limit *log_limit_new(void);
void log_limit_free(NULLABLE struct log_limit *limit); /* NULL is allowed */

/**
 * Whether a line of kind `id` may be written at `now` (monotonic). If so,
 * *left_out counts the lines suppressed since the last one. If not, the caller
 * must call log_limit_keep.
 */
bool log_limit_pass(struct log_limit *limit, uint64_t id, int64_t now,
                    int64_t *left_out) NONNULL(1, 4);
/** Stores a suppressed line, taking ownership of its buffers. */
void log_limit_keep(struct log_limit *limit, uint64_t id, struct log_line *line)
    NONNULL(1, 3);
/**
 * Takes the next kept line that is due, or any with `all`. *left_out counts the
 * other lines suppressed before it. Returns false if there is none; otherwise
 * the caller must call log_line_free.
 */
bool log_limit_next(struct log_limit *limit, int64_t now, bool all,
                    struct log_line *line, int64_t *left_out) NONNULL(1, 4, 5);

/** Resets the limit and drops the kept lines. Write the kept lines before
 * calling it. */
void log_limit_forget(struct log_limit *limit) NONNULL(1);

void log_line_free(struct log_line *line) NONNULL(1);

#endif
