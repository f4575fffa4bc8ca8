/*
 * Typed emit -- validates emitted events, detects repeated ids, and stores the
 * events with one job per deferred listener.
 */
#ifndef HOST_MODEL_TYPED_TYPED_EMIT_H
#define HOST_MODEL_TYPED_TYPED_EMIT_H

#include "model/typed/typed_store.h"

/** Makes the checks of typed_emit_make that need no database. The event's type
 * must be typed. */
enum status typed_emit_check(const struct event_types *types, bool strict,
                             const struct append_event *event,
                             int64_t payload_limit,
                             struct diag *diag) MUST_CHECK;

/** Validates the event and copies it to env->arena. INVALID names the path of
 * the bad value. */
enum status typed_emit_make(const struct typed_env *env,
                            const struct event_type *type,
                            const struct append_event *from,
                            int64_t payload_limit, struct typed_event *event,
                            struct diag *diag) MUST_CHECK;

/** Makes an entry that cancels the waiting jobs whose unique text is `unique`.
 * INVALID if the text is invalid. */
enum status typed_emit_cancel(const struct typed_env *env, struct text unique,
                              struct typed_event *entry,
                              struct diag *diag) MUST_CHECK;

/** Sets `repeated` on each event from events[first] on whose id is already in
 * use. REFUSED if the id of events[*bad] is in use with different data. */
enum status typed_emit_compare(const struct typed_env *env,
                               struct typed_event *events, size_t first,
                               size_t count, size_t *bad,
                               struct diag *diag) MUST_CHECK;

/** Writes the events that are not `repeated`. CONFLICT: another transaction
 * stored one of the ids. */
enum status typed_emit_write(const struct typed_env *env,
                             const struct typed_event *events, size_t count,
                             struct diag *diag) MUST_CHECK;

#endif
