/* Chance -- the run's only source of random numbers. */
#ifndef SPEC_SIMULATOR_CHANCE_H
#define SPEC_SIMULATOR_CHANCE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

void chance_seed(uint64_t seed);
/** A number from 0 to `limit` - 1. */
int chance_below(int64_t limit);
bool chance_one_in(int odds);
void chance_fill(void *bytes, size_t size);

/** Text and its spelling have a stream of their own, so that drawing them
 * changes no delay and no fault of a seed. */
void chance_seed_text(uint64_t seed);
int chance_text_below(int64_t limit);

#endif
