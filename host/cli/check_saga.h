/*
 * Check saga -- the saga-specific part of the output of `moontide check`.
 */
#ifndef HOST_CLI_CHECK_SAGA_H
#define HOST_CLI_CHECK_SAGA_H

#include "base/buffer.h"
#include "model/declaration.h"

/** check_saga_print appends readable lines. check_saga_write appends members of
 * the JSON object. */
void check_saga_print(struct buffer *out, const struct declaration *saga);
void check_saga_write(struct buffer *out, bool *first,
                      const struct declaration *saga);

#endif
