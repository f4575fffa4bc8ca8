/*
 * Inbox decode -- turns a received message into the event to store, without
 * the database.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_DECODE_H
#define HOST_FEATURE_INBOX_INBOX_DECODE_H

#include "feature/inbox/inbox.h"

/** Fills `item`, which borrows from `message` and `arena`. The outcome is
 * STORED, IGNORED or REFUSED. */
void inbox_decode(const struct inbox_env *env,
                  const struct inbox_declaration *inbox,
                  const struct wire_message *message, struct arena *arena,
                  struct inbox_item *item);

/** The namespace of an inbox's ids. Stored ids depend on it. */
struct uuid inbox_decode_namespace(const char *inbox);

#endif
