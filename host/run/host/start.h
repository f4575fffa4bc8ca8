/*
 * Start -- opens the application and the host, and retries while another
 * process holds a lock that they need. Each statement has the usual lock
 * timeout, so a stop is noticed between attempts.
 */
#ifndef HOST_RUN_HOST_START_H
#define HOST_RUN_HOST_START_H

#include "app/application.h"
#include "base/backoff.h"
#include "run/host/host.h"

#include <signal.h>

/** The state of one start. The caller sets the fields before `began`, and
 * zeroes the rest. */
struct start {
    const volatile sig_atomic_t *stop; /* ends the waiting */
    /** Waits between attempts, like host_options.wait. If NULL, the start
     * sleeps. */
    bool (*wait)(void *arg, int64_t us);
    void *wait_arg;
    bool until_idle;
    bool insists;    /* a refusal of its files ends the start */
    bool has_tables; /* see struct deployment */
    /* With RELEASE_BY_START, app/deploy/plan/succession.h decides. Any other
     * origin deploys the files. */
    enum release_origin origin;
    enum release_accepts accepts;
    /* Of a supervised worker; see struct candidate. `since` counts only with
     * host_options.joins. */
    const char *host_id, *had;
    int64_t since;

    int64_t began; /* monotonic; 0: not yet */
    bool logged;
    bool lost; /* a connection was lost */
    struct backoff backoff;
};

/** Calls application_load, then retries application_reach for up to
 * application_timeout, and logs a long wait once. STOPPED: *stop was set
 * meanwhile. After the timeout, returns the last error. Call application_close
 * only after OK. */
enum status start_application(struct start *start,
                              const struct settings *settings, unsigned needs,
                              struct text bundle, struct application *app,
                              struct diag *diag) MUST_CHECK;
/** Deploys the host's files, which are app->script (NULL: it has none), if they
 * are due. Then replaces app->script with the current release, and opens a
 * host. It retries in the same way, for the rest of application_timeout. */
enum status start_host(struct start *start, struct application *app,
                       const struct host_options *options, struct host **host,
                       struct diag *diag) MUST_CHECK;

#endif
