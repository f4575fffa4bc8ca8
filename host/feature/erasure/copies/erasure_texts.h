/*
 * Erasure texts -- erases values from rows that belong to no subject: the last
 * errors of publishers, inboxes, schedules and rebuilds, and unique texts.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_TEXTS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_TEXTS_H

#include "feature/erasure/erasure_work.h"

/** Call it after erasure_copies_redact, which releases unique texts. */
enum status erasure_texts_redact(struct erasure_work *work,
                                 struct diag *diag) MUST_CHECK;

#endif
