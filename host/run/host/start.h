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

/** The state of one start. The caller sets the first four fields and zeroes
 * the rest. */
struct start {
    const volatile sig_atomic_t *stop; /* ends the waiting */
    /** Waits between attempts, like host_options.wait. If NULL, the start
     * sleeps. */
    bool (*wait)(void *arg, int64_t us);
    void *wait_arg;
    bool levels;   /* `run --until-idle`; see contest_start */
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
/** Retries plan_apply and host_open in the same way, for the
 * rest of application_timeout. */
enum status start_host(struct start *start, struct application *app,
                       const struct host_options *options, struct host **host,
                       struct diag *diag) MUST_CHECK;

#endif
