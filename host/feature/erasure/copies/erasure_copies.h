/*
 * Erasure copies -- searches the host's working tables for erased values. It
 * redacts the rows that no work depends on any more, and reports the others.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_COPIES_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_COPIES_H

#include "feature/erasure/erasure_work.h"

/** Adds the values of the rows that the previous run reported. */
enum status erasure_copies_recall(struct erasure_work *work,
                                  struct diag *diag) MUST_CHECK;

/** Redacts or reports the rows, and fills work->copies. Call it after
 * erasure_fence_wait. */
enum status erasure_copies_redact(struct erasure_work *work,
                                  struct diag *diag) MUST_CHECK;

/** Whether the search can rewrite rows of the table. */
bool erasure_copies_redacts(enum table_id table);

#endif
