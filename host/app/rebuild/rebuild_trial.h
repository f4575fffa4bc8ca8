/*
 * Rebuild trial -- runs a SQL projection's `reset` and its handlers on a sample
 * of the history, and rolls everything back. A rebuild would otherwise empty
 * the tables before it finds that the scripts cannot fill them.
 */
#ifndef HOST_APP_REBUILD_REBUILD_TRIAL_H
#define HOST_APP_REBUILD_REBUILD_TRIAL_H

#include "app/application.h"

typedef enum status (*rebuild_trial_fn)(void *arg, struct diag *diag);

/** `declaration` belongs to `script`. FAILED if `reset` fails. REFUSED if a
 * handler's SQL does not fit the tables, or if the tables have rows and every
 * sampled message fails. Call it outside of a transaction. `prepare` may be
 * NULL; it runs first, inside db_begin_schema, and must not commit. */
enum status rebuild_trial(struct application *app, const struct script *script,
                          const struct declaration *declaration,
                          rebuild_trial_fn prepare, void *arg,
                          struct diag *diag) MUST_CHECK;

#endif
