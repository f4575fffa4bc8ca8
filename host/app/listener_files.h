/*
 * Listener files -- runs the `tables` files of the typed events' listeners, for
 * a subcommand that emits without a deployment.
 */
#ifndef HOST_APP_LISTENER_FILES_H
#define HOST_APP_LISTENER_FILES_H

#include "app/application.h"

/** If a file needs the tables of consumers that have never run, this creates
 * those too. CONFIG if a file fails. Call it outside a transaction. */
enum status listener_files_run(struct application *app,
                               const struct script *script,
                               struct diag *diag) MUST_CHECK;

#endif
