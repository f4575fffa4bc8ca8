/*
 * Copy forecast -- predicts the target's tables for a dry run.
 *
 * A table that the target lacks is created in a temporary SQLite database,
 * which remembers its columns and their declared types. If SQLite does not
 * understand a `tables` file, nothing is predicted for the tables of such
 * files.
 */
#ifndef HOST_FEATURE_COPY_COPY_FORECAST_H
#define HOST_FEATURE_COPY_COPY_FORECAST_H

#include "feature/copy/copy.h"

/** Like copy_plan_pair, but a table whose shape is unknown stays in the plan,
 * without columns. `target` is NULL if its file does not exist. */
enum status copy_forecast(struct copy *copy, struct db *target,
                          struct diag *diag) MUST_CHECK;

#endif
