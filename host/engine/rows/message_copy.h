/*
 * Message copy -- serializes a message for the message_copy column. The copy
 * preserves the topic's bytes exactly, so a retry applies the same message.
 * Payload and metadata are embedded as strings, because nested JSON would lose
 * surrounding white space. Invalid text is stored in hexadecimal.
 */
#ifndef HOST_ENGINE_ROWS_MESSAGE_COPY_H
#define HOST_ENGINE_ROWS_MESSAGE_COPY_H

#include "base/arena.h"
#include "base/buffer.h"
#include "store/topic/message.h"

void message_copy_write(const struct message *message, struct buffer *out);

/** Parses a copy into `arena`. PERMANENT if the text is not a message copy. */
enum status message_copy_read(struct text copy, struct arena *arena,
                              struct message *message,
                              struct diag *diag) MUST_CHECK;

/** Parses only the members before the payload. `copy` may be truncated after
 * the payload's member name, and must otherwise be complete. */
enum status message_copy_read_head(struct text copy, struct arena *arena,
                                   struct message *message,
                                   struct diag *diag) MUST_CHECK;

#endif
