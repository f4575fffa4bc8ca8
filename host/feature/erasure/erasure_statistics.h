/*
 * Erasure statistics -- replaces the sample values that the planner keeps of
 * the changed tables. Only PostgreSQL collects such values by itself.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_STATISTICS_H
#define HOST_FEATURE_ERASURE_ERASURE_STATISTICS_H

#include "app/application.h"
#include "feature/erasure/erasure_report.h"

/** Analyzes the tables in report->erased, or with `all` every table that an
 * erasure can change. Adds those that keep their values to report->remaining.
 * No transaction may be open. */
enum status erasure_statistics_refresh(struct application *app, bool all,
                                       struct erasure_report *report,
                                       struct diag *diag) MUST_CHECK;

#endif
