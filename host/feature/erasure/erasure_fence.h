/*
 * Erasure fence -- keeps work in flight from writing an erased value back.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_FENCE_H
#define HOST_FEATURE_ERASURE_ERASURE_FENCE_H

#include "feature/erasure/erasure_work.h"

/** Reports the subscribed projections that these scripts do not declare, unless
 * a run with other scripts has covered them. */
enum status erasure_fence_survey(struct erasure_work *work,
                                 struct diag *diag) MUST_CHECK;

/** Locks the projections whose tables other scripts write. */
enum status erasure_fence_undeclared(struct erasure_work *work,
                                     struct diag *diag) MUST_CHECK;

/** Waits for the current batch of every consumer and for running commands, and
 * blocks new ones until the transaction ends. */
enum status erasure_fence_wait(struct erasure_work *work,
                               struct diag *diag) MUST_CHECK;

/** Raises the generation of all leases. Each worker then drops the messages and
 * states that it has cached, before it commits another batch. */
enum status erasure_fence_raise(struct erasure_work *work,
                                struct diag *diag) MUST_CHECK;

#endif
