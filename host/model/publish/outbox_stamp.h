/*
 * Outbox stamp -- the parts of staging that only the built-in relay needs:
 * clock stamps, resend counters and cancellations. It never begins or commits.
 */
#ifndef HOST_MODEL_PUBLISH_OUTBOX_STAMP_H
#define HOST_MODEL_PUBLISH_OUTBOX_STAMP_H

#include "model/publish/outbox.h"

/** Queues the query that outbox_stamp_begin needs. */
enum status outbox_stamp_queue(const struct outbox *outbox,
                               struct diag *diag) MUST_CHECK;

/** Advances the clock past every committed stamp and past the stamps of the
 * events that caused the messages. A key that moves to another host therefore
 * keeps its order. */
enum status outbox_stamp_begin(const struct outbox *outbox,
                               const struct outgoing *messages, size_t count,
                               int64_t now_us, struct diag *diag) MUST_CHECK;

/** Queues the cancellations and the clock's new high-water mark. */
enum status outbox_stamp_end(const struct outbox *outbox,
                             const struct outgoing *messages, size_t count,
                             struct arena *arena, struct diag *diag) MUST_CHECK;

/** The resend counter in a row's metadata, or 0. */
int64_t outbox_stamp_resends(struct text metadata);

/** The metadata with another resend counter, in `arena`. */
struct text outbox_stamp_resend(struct text metadata, int64_t resend,
                                struct arena *arena);

#endif
