/*
 * Erasure of abandoned tables -- the tables and columns that Moontide created,
 * but that the scripts no longer declare. The database's catalog lists them. No
 * handler can compute their data again, so it is redacted by value.
 */
#ifndef HOST_ERASURE_ERASURE_ABANDONED_H
#define HOST_ERASURE_ERASURE_ABANDONED_H

#include "erasure/erasure_work.h"

/** Call it after erasure_projections_update. */
enum status erasure_abandoned_redact(struct erasure_work *work,
                                     struct diag *diag) MUST_CHECK;

#endif
