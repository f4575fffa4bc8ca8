/*
 * Erasure tags -- updates the tag index for the rewritten events.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_TAGS_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_TAGS_H

#include "feature/erasure/erasure_work.h"

enum status erasure_tags_replace(struct erasure_work *work,
                                 struct diag *diag) MUST_CHECK;

#endif
