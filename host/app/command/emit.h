/*
 * Emit -- writes events that come from outside a handler. Typed events go to
 * their tables and listeners, and all others to the capture topic.
 */
#ifndef HOST_APP_COMMAND_EMIT_H
#define HOST_APP_COMMAND_EMIT_H

#include "app/application.h"
#include "model/aggregate/aggregate.h"

/** Prepares events for emit_write. Call it before the transaction. Statuses and
 * *bad are those of script_check_events. */
enum status emit_prepare(struct application *app, struct append_event *events,
                         size_t count, size_t *bad,
                         struct diag *diag) MUST_CHECK;

/** Like capture_append. A typed event has the position 0. REFUSED also means
 * that a synchronous listener failed. */
enum status emit_write(struct application *app,
                       const struct append_options *options,
                       const struct append_event *events, size_t count,
                       struct append_result *results, size_t *bad,
                       struct diag *diag) MUST_CHECK;

/** Emits the typed events of commands that this transaction has written. FAILED
 * with *failure: a synchronous listener failed, or an event was refused. Any
 * failure rolls the transaction back. */
enum status emit_returned(struct application *app,
                          const struct aggregate_outcome *const *outcomes,
                          size_t count, struct failure *failure,
                          struct diag *diag) MUST_CHECK;

/** Returns false if writing the events again would run a listener twice,
 * because the events' ids are not stored. */
bool emit_can_repeat(const struct application *app,
                     const struct append_event *events, size_t count);

#endif
