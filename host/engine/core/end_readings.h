/*
 * End readings -- the recent ends of a topic, each with a time at or before its
 * reading. While the mark trails the end, a deadline waits only for the first
 * end that was read after its due time.
 */
#ifndef HOST_ENGINE_CORE_END_READINGS_H
#define HOST_ENGINE_CORE_END_READINGS_H

#include <stddef.h>
#include <stdint.h>

#define END_READINGS_MAX 32

struct end_reading {
    int64_t at, end;
};

/** Initially zero. In order of time. */
struct end_readings {
    struct end_reading items[END_READINGS_MAX];
    size_t count;
};

/** Of the readings that `mark` has reached, only the latest is kept. */
void end_readings_add(struct end_readings *readings, struct end_reading reading,
                      int64_t mark);

/** Returns the first kept reading at or after `at`, or NULL. */
const struct end_reading *end_readings_find(const struct end_readings *readings,
                                            int64_t at);

#endif
