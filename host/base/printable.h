/*
 * Printable -- text that cannot control a terminal or start a new line.
 */
#ifndef HOST_BASE_PRINTABLE_H
#define HOST_BASE_PRINTABLE_H

#include "base/attribute.h"
#include "base/buffer.h"

#include <stdint.h>

/** Returns the length of the UTF-8 character that starts `text`, which must not
 * be empty, and sets *code. Returns 0 if the bytes are invalid. */
size_t printable_decode(struct text text, uint32_t *code) NONNULL(2);

/** Appends `text` with control characters and invalid UTF-8 escaped. */
void printable_append(struct buffer *out, struct text text) NONNULL(1);

#endif
