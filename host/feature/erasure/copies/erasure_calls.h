/*
 * Erasure calls -- warns of the stored digests of HTTP requests. A row does not
 * show whose data it covers, and deleting that of unfinished work could repeat
 * a call under a new idempotency key.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_CALLS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_CALLS_H

#include "feature/erasure/erasure_work.h"

enum status erasure_calls_warn(struct erasure_work *work,
                               struct diag *diag) MUST_CHECK;

#endif
