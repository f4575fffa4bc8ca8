/*
 * Projection replace -- replaces stored read models with computed ones, and
 * appends the changes to the projection's topic.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_REPLACE_H
#define HOST_MODEL_PROJECTION_PROJECTION_REPLACE_H

#include "model/projection/projection.h"
#include "model/projection/projection_fold.h"

/** A state or a deletion that a key has passed through. */
struct projection_step {
    struct text state, metadata;
    int cascade_depth;
    bool deleted;
};

struct projection_replacement {
    const struct folded *models;
    size_t count;
    /* If false, the topic gets one message per key: the new state, or a
     * tombstone if the read model no longer exists. If true, there is one key,
     * and the topic gets a tombstone, then `steps`, then the new state. */
    bool recreates;
    const struct projection_step *steps;
    size_t nsteps;
};

/**
 * Deletes all rows before it inserts any, so the keys may exchange unique
 * values. The caller's transaction holds the checkpoint locks. FAILED if a
 * state cannot be stored, and UNIQUE if another key has one of its values.
 */
enum status projection_replace(const struct projection_options *options,
                               const struct projection_replacement *replacement,
                               struct diag *diag) MUST_CHECK;

#endif
