/*
 * Trace text -- the wording of a trace's lines. Each function appends to `out`.
 * `secrets` is the list of base/secrets.h, and may be NULL.
 */
#ifndef HOST_FRONT_KIT_TRACE_TEXT_H
#define HOST_FRONT_KIT_TRACE_TEXT_H

#include "model/handler.h"

#define TRACE_TEXT_LINE_BYTES 2000 /* the trace cuts a longer line */

/** A value with its secrets masked. A long one ends with "...". */
void trace_text_value(char *const *secrets, struct text value,
                      struct buffer *out);

/** A space and the JSON value, unless it is absent or empty. */
void trace_text_payload(char *const *secrets, struct text json,
                        struct buffer *out);

/** `topic` may be NULL. */
void trace_text_event(char *const *secrets, const char *topic,
                      const struct message *message, struct buffer *out);

/** The members in which two JSON objects differ, as in `a = 1, b = nil`. */
void trace_text_changes(char *const *secrets, struct text before,
                        struct text after, struct buffer *out);

/** What a call of saga code has requested. */
void trace_text_saga(const struct declaration *declaration,
                     const struct handler_saga *saga, struct buffer *out);

void trace_text_command(const struct handler_decided *decided,
                        struct buffer *out);
void trace_text_outcome(const struct handler_decided *decided,
                        struct buffer *out);

#endif
