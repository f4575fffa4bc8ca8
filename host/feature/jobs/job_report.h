/* Job report -- logs the failures and lock waits that a lane has stored. */
#ifndef HOST_FEATURE_JOBS_JOB_REPORT_H
#define HOST_FEATURE_JOBS_JOB_REPORT_H

#include "model/typed/job_store.h"

/** Returns the number of failed attempts among the listener's changed jobs. */
int64_t job_report(const struct log *log, const struct declaration *d,
                   const struct jobs *changed, struct arena *arena);

#endif
