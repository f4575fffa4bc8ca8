/*
 * Erasure letters -- rewrites the copies in the rows of undelivered messages,
 * so that a retry applies the erased message.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_LETTERS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_LETTERS_H

#include "feature/erasure/erasure_work.h"

/** Call it after erasure_fence_wait. */
enum status erasure_letters_rewrite(struct erasure_work *work,
                                    struct diag *diag) MUST_CHECK;

#endif
