/*
 * Scratch run -- the temporary databases of one process on a server. They are
 * schemas on PostgreSQL. A lock of the run's connection marks them as live, so
 * that a later run can drop those of a killed process.
 *
 * On PostgreSQL, their search path also has the schemas of the installed
 * extensions. Placeholders hide everything else in those schemas.
 */
#ifndef HOST_DRIVER_DB_SCRATCH_RUN_H
#define HOST_DRIVER_DB_SCRATCH_RUN_H

#include "driver/db/db.h"

struct scratch_run; /* driver/db/scratch_run.c */

/** Whether the URL's kind of database has runs. Others use db_scratch. */
bool scratch_run_is_possible(const char *url);

/** Connects, and drops what the user's killed runs have left. */
enum status scratch_run_open(const char *url, struct scratch_run **run,
                             struct diag *diag) MUST_CHECK;
/** Call it after dropping the databases. NULL is allowed. A later run drops
 * whatever remains. */
void scratch_run_close(struct scratch_run *run);

/** Creates an empty database, and appends its URL. *number identifies it. */
enum status scratch_run_create(struct scratch_run *run, uint32_t *number,
                               struct buffer *url,
                               struct diag *diag) MUST_CHECK;
enum status scratch_run_drop(struct scratch_run *run, uint32_t number,
                             struct diag *diag) MUST_CHECK;

/** Whether the connection is in that database. A pooler may have ignored the
 * part of the URL that selects it. */
bool scratch_run_holds(const struct scratch_run *run, uint32_t number,
                       struct db *db);

/** Hides the objects that have appeared beside the extensions since the last
 * call. Without extensions, it does not contact the server. */
enum status scratch_run_hide(struct scratch_run *run,
                             struct diag *diag) MUST_CHECK;

#endif
