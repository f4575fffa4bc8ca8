/*
 * Check source -- lists the declared sources for `moontide check`.
 */
#ifndef HOST_CLI_CHECK_SOURCE_H
#define HOST_CLI_CHECK_SOURCE_H

#include "base/buffer.h"
#include "source/source_declaration.h"

void check_source_print(struct buffer *out,
                        const struct source_declarations *sources);
/** Appends the items of a JSON array. */
void check_source_json(struct buffer *out,
                       const struct source_declarations *sources);

#endif
