/*
 * Erasure of undeclared members -- reports the subject's events that still hold
 * an erased value, because `personal` does not list the member.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_UNDECLARED_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_UNDECLARED_H

#include "feature/erasure/erasure_work.h"

/** Reports an event. A later run erases it once its member is declared. */
void erasure_undeclared_add(struct erasure_work *work, struct text id,
                            struct text type);

/** Reads the subject's streams, keys and typed events. Call it after the
 * events' rewrite. */
enum status erasure_undeclared_report(struct erasure_work *work,
                                      struct diag *diag) MUST_CHECK;

#endif
