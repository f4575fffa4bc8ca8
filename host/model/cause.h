/*
 * Cause -- lets a row remember what caused it, without another column. After a
 * failover, the same cause makes the row again, with another id. The ids that
 * receivers see must stay the same, so they derive from the cause.
 *
 * A row's id begins as a UUIDv7, and keeps its time. Its last 56 bits, which
 * would be random, are usually a stamp or a mark. Stored rows depend on these
 * forms.
 */
#ifndef HOST_MODEL_CAUSE_H
#define HOST_MODEL_CAUSE_H

#include "base/uuid.h"

/** Replaces the random bits with bits of `cause`. */
struct uuid cause_stamp(struct uuid row, const struct uuid *cause);
/** An id that depends only on those bits. */
struct uuid cause_of_stamp(const struct uuid *row);

/** 32 bits of a derived id, which are not part of its stamp. */
uint32_t cause_bits(const struct uuid *cause);

/** Replaces the random bits with `bits`, and a check of them and of `context`.
 * The check tells a marked id from one that an earlier release made. */
struct uuid cause_mark(struct uuid row, const struct uuid *context,
                       uint32_t bits);
bool cause_is_marked(const struct uuid *row, const struct uuid *context);
/** If the row is marked with this context, sets *id from the installation, the
 * context and the bits. */
bool cause_of_mark(const struct uuid *row, const struct uuid *context,
                   const struct uuid *installation, struct uuid *id);

/** Replaces everything but the time with 74 bits of `cause`. The result has
 * version 8, so it needs no check. */
struct uuid cause_widen(struct uuid row, const struct uuid *cause);
/** If the row has that form, sets *id from the context and those bits. */
bool cause_of_wide(const struct uuid *row, const struct uuid *context,
                   struct uuid *id);

/** The last 56 bits for the id of event `number` of a cause: 48 from the cause,
 * and a check. Writers choose the ids of other events, whose bits may not be
 * random. */
uint64_t cause_event_tail(const struct uuid *cause, int64_t number);
/** The stamp of an id with such a tail, and otherwise the id. A random id that
 * passes the check still has 48 bits of its own. */
struct uuid cause_of_event(const struct uuid *event);
/** Whether the id has such a tail, and 0.6.0 or later made it at or after this
 * time. */
bool cause_is_recent_event(const struct uuid *event, int64_t since_us);

#endif
