/*
 * Erasure models -- rewrites some read models of one projection, and their
 * messages in its topic. A row that survives is updated in place, so the topic
 * gets no tombstone for it.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_MODELS_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_MODELS_H

#include "engine/rows/registry.h"
#include "feature/erasure/models/erasure_fold.h"

/** Adds a key to the fold, unless it is already there. */
void erasure_models_add(struct erasure_fold *fold, struct text key);

/** Rewrites the fold's read models, and lists their messages among the work's
 * topics. After an error that applier_is_fault accepts, the caller must roll
 * back to a savepoint. */
enum status erasure_models_rewrite(struct erasure_fold *fold,
                                   struct consumer_row *row,
                                   struct diag *diag) MUST_CHECK;

#endif
