/*
 * Status word -- pieces of the sentences of a status report. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_WORD_H
#define HOST_APP_STATUS_STATUS_WORD_H

#include "app/status/status.h"
#include "app/status/status_code.h"
#include "base/buffer.h"
#include "engine/rows/registry.h"

/** Appends an age such as "5 s", "3 min", "2 h" or "4 d". */
void status_word_age(struct buffer *out, int64_t us);

/** Appends a count such as "1 message" or "2 messages". */
void status_word_count(struct buffer *out, int64_t count, const char *what);

bool status_word_is_in(const struct status_consumer *consumer,
                       enum consumer_state state);

/** These add a problem, or else a note. The first one clears the buffer. */
void status_word_keep(struct status_report *report, bool problem,
                      enum status_code code, struct buffer *sentence);
void status_word_say(struct status_report *report, bool problem,
                     enum status_code code, const char *format, ...)
    PRINTF_LIKE(4, 5);

/** Gives the problem that was added last its code's word as its kind in JSON.
 * The texts must live as long as the report. A problem without this call has
 * the kind "other". */
void status_word_classify(struct status_report *report, const char *subject,
                          int64_t count, const char *error);

#endif
