/*
 * Supervisor -- `moontide run`: starts worker processes, restarts those that
 * exit, kills those that hang, and stops them all cleanly. It runs no script,
 * and its loop never waits for a database.
 */
#ifndef HOST_RUN_SUPERVISOR_SUPERVISOR_H
#define HOST_RUN_SUPERVISOR_SUPERVISOR_H

#include "app/config/settings.h"

#include <stdbool.h>

struct supervisor_options {
    const struct settings *settings;
    int workers; /* at least 1 */
    bool quiet;  /* warnings and errors only */
    /* The working folder for loading scripts. If the host was started through
     * a link, this path contains the link; otherwise it is ".". */
    const char *folder;
    int hangup_fd;      /* from signals_open_hangup */
    const char *listen; /* the HTTP server's address, or NULL */
};

/**
 * Runs until SIGTERM or SIGINT. Returns OK if every worker stopped cleanly
 * within stop_timeout, and FAILED if one had to be killed. If the first worker
 * cannot start, returns its status and message. A second signal ends the
 * process at once.
 */
enum status supervisor_run(const struct supervisor_options *options,
                           struct diag *diag) MUST_CHECK;

#endif
