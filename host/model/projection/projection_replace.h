/*
 * Projection replace -- replaces stored read models with computed ones, and
 * appends the changes to the projection's topic.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_REPLACE_H
#define HOST_MODEL_PROJECTION_PROJECTION_REPLACE_H

#include "model/projection/projection.h"
#include "model/projection/projection_fold.h"

struct projection_replacement {
    const struct folded *models;
    size_t count;
    /* The stored states, or TEXT_NONE. The topic gets only changes. */
    const struct text *stored;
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
