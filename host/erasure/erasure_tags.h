/*
 * Erasure tags -- updates the tag index for the rewritten events.
 */
#ifndef HOST_ERASURE_ERASURE_TAGS_H
#define HOST_ERASURE_ERASURE_TAGS_H

#include "erasure/erasure_work.h"

enum status erasure_tags_replace(struct erasure_work *work,
                                 struct diag *diag) MUST_CHECK;

#endif
