/*
 * Secrets -- a list of strings to hide in messages. A list ends with NULL, and
 * NULL is an empty list.
 */
#ifndef HOST_BASE_SECRETS_H
#define HOST_BASE_SECRETS_H

#include "base/attribute.h"
#include "base/buffer.h"

/* Minimum lengths of a secret. Shorter strings also occur in ordinary text. */
#define SECRETS_MIN_GUESSED  8 /* for a value that is probably a secret */
#define SECRETS_MIN_DECLARED 4

/** Adds the forms in which a message may quote `value`, unless it has fewer
 * than `min` bytes. Release the list with secrets_free. */
void secrets_add(char ***list, struct text value, size_t min) NONNULL(1);

/** Adds a declared secret and its words, such as the token in "Bearer TOKEN".
 * `value` may be NULL. */
void secrets_add_credential(char ***list, NULLABLE const char *value)
    NONNULL(1);

void secrets_free(NULLABLE char **list);

/** Returns `text` with "***" for each run of bytes that belong to secrets. The
 * result may live in `copy`, which the caller frees. Mask a text before
 * escaping or cutting it. */
struct text secrets_mask(NULLABLE char *const *list, struct text text,
                         struct buffer *copy) NONNULL(3);

/** Returns the length of the prefix of `text` that can be masked without
 * knowing the text that follows. */
size_t secrets_safe_prefix(NULLABLE char *const *list, struct text text);

#endif
