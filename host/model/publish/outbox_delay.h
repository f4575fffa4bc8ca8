/*
 * Outbox delay -- messages that are published with `after` or `at`. They wait
 * in a table of their own, because a program that follows the outbox's inserts
 * would send them early. At the due time, a host stages them like new messages.
 */
#ifndef HOST_MODEL_PUBLISH_OUTBOX_DELAY_H
#define HOST_MODEL_PUBLISH_OUTBOX_DELAY_H

#include "model/publish/outbox.h"

bool outbox_delay_applies(const struct outgoing *message, int64_t now);

/** Queues the delayed messages that are not `staged`, and marks them staged. */
enum status outbox_delay_insert(const struct outbox *outbox,
                                const struct outgoing *messages, size_t count,
                                bool *staged, int64_t now, struct arena *arena,
                                struct diag *diag) MUST_CHECK;

/** Reads the earliest due time, or INT64_MAX. */
enum status outbox_delay_first(const struct outbox *outbox, int64_t *due_at,
                               struct diag *diag) MUST_CHECK;

/** Moves a batch of due messages to the outbox, in its own transaction. */
enum status outbox_delay_release(const struct outbox *outbox, int64_t now,
                                 bool notify, struct diag *diag) MUST_CHECK;

/** Deletes messages by id, in its own transaction. */
enum status outbox_delay_delete(const struct outbox *outbox,
                                const struct db_value *ids, size_t count,
                                struct arena *arena,
                                struct diag *diag) MUST_CHECK;

#endif
