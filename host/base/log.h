/*
 * Log -- lines on standard error: text on a terminal, logfmt or JSON otherwise.
 * Times are UTC. No content can make one entry look like two: control
 * characters are escaped, invalid UTF-8 becomes '?', and only the text format
 * has continuation lines, which are indented. Payloads are never logged.
 */
#ifndef HOST_BASE_LOG_H
#define HOST_BASE_LOG_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/clock.h"
#include "base/status.h"

#include <stdbool.h>
#include <stdio.h>

struct log_limit; /* base/log_limit.h */

enum log_level { LOG_DEBUG, LOG_INFO, LOG_WARN, LOG_ERROR };
enum log_format { LOG_TEXT, LOG_LOGFMT, LOG_JSON };

struct log {
    FILE *out; /* NULL: nothing is written */
    enum log_level level;
    enum log_format format;
    const struct clock *clock;
    struct log_limit *limit; /* NULL: every line is written */
};

/** The subject of a line. Unused fields are NULL or 0. */
struct log_about {
    const char *consumer;
    const char *topic;
    int64_t position;       /* 0: none */
    const char *message_id; /* text form */
    const char *fields;     /* more logfmt pairs, already encoded, or NULL */
    /** Lines from one call site are rate-limited separately for each value of
     * this string. May be NULL. */
    const char *alike;
    bool every; /* exempt from rate limiting */
};

#define LOG_TEXT_OF_(x) #x
#define LOG_TEXT_OF(x)  LOG_TEXT_OF_(x)
#define LOG_PLACE       __FILE__ ":" LOG_TEXT_OF(__LINE__)

/** log_write(log, level, about, format, ...); `about` may be NULL. */
#define log_write(...) log_write_at(LOG_PLACE, __VA_ARGS__)

void log_write_at(const char *place, NULLABLE const struct log *log,
                  enum log_level level, NULLABLE const struct log_about *about,
                  const char *format, ...) PRINTF_LIKE(5, 6) NONNULL(1, 5);

/** Writes the lines that rate limiting held back and that are now due.
 * Long-running callers call it periodically, and with `all` before they
 * exit. */
void log_report(const struct log *log, bool all) NONNULL(1);

/** Appends a pair for log_about.fields, quoting the value if needed. */
void log_field(struct buffer *fields, const char *key, struct text value)
    NONNULL(1, 2);

/** Parses "debug", "info", "warn" or "error". Returns false for any other
 * word. */
bool log_parse_level(const char *word, enum log_level *level) NONNULL(1, 2);
/** Parses "text", "logfmt" or "json". Returns false for any other word. */
bool log_parse_format(const char *word, enum log_format *format) NONNULL(1, 2);

#endif
