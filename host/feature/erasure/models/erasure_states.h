/*
 * Erasure states -- reports the earlier states of read models that may keep the
 * subject's data. A later run lacks the original events and cannot judge them
 * again, so the request lists them until they are deleted.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_STATES_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_STATES_H

#include "feature/erasure/erasure_work.h"

/** Lists a message of a read model topic. Pass the latest such message of each
 * key, as compaction deletes it last. */
void erasure_states_keep(struct erasure_work *work, const struct uuid *id,
                         bool advisory);

/** Whether the previous run has reported an unclear state. */
bool erasure_states_were_unclear(const struct erasure_work *work);

/** Reports the listed messages that still exist. */
enum status erasure_states_report(struct erasure_work *work,
                                  struct diag *diag) MUST_CHECK;

#endif
