/*
 * Erasure of enqueued events -- the job requests from SQL, which may hold
 * personal values that no stored event has yet.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_ENQUEUED_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_ENQUEUED_H

#include "feature/erasure/erasure_work.h"

/** Adds the values of the subject's requests, so that the search by value
 * reports them. */
enum status erasure_enqueued_read(struct erasure_work *work,
                                  struct diag *diag) MUST_CHECK;

#endif
