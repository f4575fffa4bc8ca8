/*
 * Erasure records -- redacts the messages of read model topics that no fold
 * reaches: those of retired projections, and those that earlier code wrote.
 */
#ifndef HOST_ERASURE_ERASURE_RECORDS_H
#define HOST_ERASURE_ERASURE_RECORDS_H

#include "erasure/erasure_work.h"

/** Redacts the topics that no script declares. Their changes are added to the
 * work's topics, so call it before their readers are updated. */
enum status erasure_records_retired(struct erasure_work *work,
                                    struct diag *diag) MUST_CHECK;

/** The same for a declared projection, except for the keys in `folded`. */
enum status erasure_records_declared(struct erasure_work *work,
                                     const struct declaration *d,
                                     const struct map *folded,
                                     struct diag *diag) MUST_CHECK;

#endif
