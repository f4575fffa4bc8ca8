/*
 * Effect tally -- records which handler sent an effect to which target, for the
 * metric handler_effects_total and the flow map of the console.
 */
#ifndef HOST_MODEL_EFFECT_EFFECT_TALLY_H
#define HOST_MODEL_EFFECT_EFFECT_TALLY_H

#include "base/buffer.h"

struct metrics;

/** Starts as all zero. Lowering `entries.len` to an earlier value undoes the
 * entries that were added since then. */
struct effect_tally {
    struct buffer entries; /* for each effect: source, NUL, target, NUL */
};

/** `kind` is "topic", "event", "publisher" or "aggregate". */
void effect_tally_add(struct effect_tally *tally, const char *source,
                      const char *kind, struct text target);
/** Moves the entries to the metrics. */
void effect_tally_flush(struct effect_tally *tally, struct metrics *metrics);

#endif
