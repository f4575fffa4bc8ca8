/*
 * Discard missed -- takes events out of a consumer's ranges
 * (engine/rows/missed_range.h), so that they do not become dead letters.
 */
#ifndef HOST_ENGINE_OPERATE_DISCARD_MISSED_H
#define HOST_ENGINE_OPERATE_DISCARD_MISSED_H

#include "engine/operate/operate.h"

/** The caller sets the members before `consumer_type`. */
struct discard_missed {
    const char *consumer;
    const char *event_type;        /* NULL or "*" for all */
    const struct text *aggregates; /* none mean all */
    size_t naggregates;
    char consumer_type[16];
    int64_t ranges; /* deleted or reduced */
};

/** USAGE for an unknown consumer. */
enum status discard_missed_run(const struct operate_env *env,
                               struct discard_missed *discard,
                               struct diag *diag) MUST_CHECK;

#endif
