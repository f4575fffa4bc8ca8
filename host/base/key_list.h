/*
 * Key list -- a text with one key per line. A line that starts with a double
 * quote is a JSON string, so the format can hold any key.
 */
#ifndef HOST_BASE_KEY_LIST_H
#define HOST_BASE_KEY_LIST_H

#include "base/attribute.h"
#include "base/buffer.h"

/** Appends a line for a key, which is valid UTF-8 and not empty. */
void key_list_write(struct buffer *out, struct text key) NONNULL(1);

/** Receives a key, whose bytes are valid during the call. */
typedef enum status (*key_list_fn)(void *arg, struct text key,
                                   struct diag *diag);

/** Calls `fn` for each line that is not empty. USAGE for an invalid line. An
 * error names its line. */
enum status key_list_each(struct text list, key_list_fn fn, NULLABLE void *arg,
                          struct diag *diag) MUST_CHECK NONNULL(2, 4);

#endif
