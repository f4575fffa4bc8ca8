/*
 * Check list -- the pieces that `moontide check` prints for every kind of
 * declaration.
 */
#ifndef HOST_CLI_CHECK_LIST_H
#define HOST_CLI_CHECK_LIST_H

#include "base/buffer.h"

/** Appends a JSON array. */
void check_list_write(struct buffer *out, const struct text *texts,
                      size_t count);

/** Appends the JSON members name, file and line. */
void check_list_place(struct buffer *out, bool *first, const char *name,
                      const char *file, int line);

/** Appends a readable line, unless the list is empty. */
void check_list_print(struct buffer *out, const char *label,
                      const struct text *texts, size_t count);

#endif
