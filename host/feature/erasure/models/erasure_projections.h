/*
 * Erasure projections -- updates the read models that the rewritten events
 * affect, their topics, and in turn the projections that read those topics.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_PROJECTIONS_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_PROJECTIONS_H

#include "feature/erasure/erasure_work.h"

/** A projection that cannot rebuild a key is unchanged, and is reported as an
 * obstacle. */
enum status erasure_projections_update(struct erasure_work *work,
                                       struct diag *diag) MUST_CHECK;

#endif
