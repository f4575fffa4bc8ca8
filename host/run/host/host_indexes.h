/*
 * Host indexes -- the task that creates owed indexes
 * (app/rebuild/owed_tables.h) once they are due. Any worker may do that.
 */
#ifndef HOST_RUN_HOST_HOST_INDEXES_H
#define HOST_RUN_HOST_HOST_INDEXES_H

#include "run/host/host_tasks.h"

extern const struct host_task host_indexes_task;

/** Whether the table owed indexes at the last poll. `table` may be NULL. */
bool host_indexes_are_owed(const struct host *host, const char *table);
/** Whether a run that ends when it is idle need not wait for any. */
bool host_indexes_are_idle(const struct host *host);

#endif
