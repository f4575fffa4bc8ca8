/*
 * Inbox call -- the Lua side of an inbox. Neither function may be called while
 * a handler runs.
 */
#ifndef HOST_SCRIPT_CALL_INBOX_CALL_H
#define HOST_SCRIPT_CALL_INBOX_CALL_H

#include "driver/net/cloudevent.h"
#include "script/call/handler_code.h"

/** Appends the result of the inbox's `map` as a JSON object, or nothing if it
 * returned nothing. INVALID: the function failed or returned a wrong value.
 * `trace` then holds the script's stack trace, or "". */
enum status inbox_call_map(struct handler_code *code, const char *inbox,
                           const struct inbox_input *input, struct buffer *out,
                           char trace[FAILURE_TRACE_SIZE],
                           struct diag *diag) MUST_CHECK;

/** Checks an inbox's event. INVALID if the event's aggregate is declared and
 * cannot apply its type. */
enum status inbox_call_check(struct handler_code *code,
                             const struct append_event *event,
                             struct diag *diag) MUST_CHECK;

#endif
