/* Spelling -- rewrites valid JSON without changing its meaning. */
#ifndef SPEC_SIMULATOR_SPELLING_H
#define SPEC_SIMULATOR_SPELLING_H

#include "base/buffer.h"

/** Appends `json` with random white space, member order, escapes and forms of
 * numbers. */
void spelling_vary(struct text json, struct buffer *out);

/** Appends the one spelling that all JSON of the same meaning has. */
void spelling_plain(struct text json, struct buffer *out);

#endif
