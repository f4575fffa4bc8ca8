/*
 * Erasure of abandoned tables -- the tables and columns that Moontide created,
 * but that the scripts no longer declare. The database's catalog lists them. No
 * handler can compute their data again, so it is redacted by value.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_ABANDONED_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_ABANDONED_H

#include "feature/erasure/erasure_work.h"

/** Call it after erasure_projections_update. */
enum status erasure_abandoned_redact(struct erasure_work *work,
                                     struct diag *diag) MUST_CHECK;

#endif
