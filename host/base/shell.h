/*
 * Shell -- writes the arguments of the commands that messages suggest.
 */
#ifndef HOST_BASE_SHELL_H
#define HOST_BASE_SHELL_H

#include "base/buffer.h"

/** Appends an argument that a shell passes on unchanged. */
void shell_append_word(struct buffer *out, struct text word) NONNULL(1);

#endif
