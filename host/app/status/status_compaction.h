/*
 * Status compaction -- the compaction progress of read model topics.
 */
#ifndef HOST_APP_STATUS_STATUS_COMPACTION_H
#define HOST_APP_STATUS_STATUS_COMPACTION_H

#include "app/status/status_part.h"

/** Fills report->compactions, in the caller's transaction. */
enum status status_compaction_read(struct status_reading *reading,
                                   struct diag *diag) MUST_CHECK;

#endif
