/*
 * Reload -- deploys the scripts on disk and waits for the result, for the
 * testing kit. Call it only between rounds.
 */
#ifndef HOST_RUN_HOST_RELOAD_H
#define HOST_RUN_HOST_RELOAD_H

#include "run/host/host.h"

/** Freed with reload_report_free. */
struct reload_report {
    bool changed; /* false: the files equal the running scripts */
    char version[DIGEST_LEN + 1];
    char prior[DIGEST_LEN + 1];
    struct buffer changes; /* see script_version_changes */
};

void reload_report_free(struct reload_report *report);

/** After any error the current release keeps running. CONFIG: a script or its
 * tables are invalid. REFUSED: the plan refuses the scripts. */
enum status host_reload(struct host *host, bool accept,
                        struct reload_report *report,
                        struct diag *diag) MUST_CHECK;

#endif
