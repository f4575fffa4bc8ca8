/*
 * Placeholder -- rewrites the `?` of a script's SQL to the dialect's style.
 * `??` is a literal question mark.
 */
#ifndef HOST_DRIVER_DB_PLACEHOLDER_H
#define HOST_DRIVER_DB_PLACEHOLDER_H

#include "base/buffer.h"
#include "base/status.h"

/** INVALID for an unterminated string, comment or quote, with its offset.
 * *count is the number of parameters. */
enum status placeholder_rewrite(struct text sql, const char *dialect,
                                struct buffer *out, size_t *count,
                                struct diag *diag) MUST_CHECK;

/** Finds the next `:name` outside strings, comments and casts, and advances
 * *rest past it. A colon directly after a word, as in a[1:n], starts no name.
 */
bool placeholder_next_name(struct text *rest, const char *dialect,
                           struct text *name);

/** Whether the dialect has a decimal type. Without one, a DB_DECIMAL is bound
 * and stored as a whole number of its smallest unit. */
bool placeholder_has_decimals(const char *dialect);

#endif
