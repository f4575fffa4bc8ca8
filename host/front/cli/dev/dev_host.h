/*
 * Dev host -- starts one version of the scripts in this process, and runs it
 * until the next save, or until its files are deleted.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_HOST_H
#define HOST_FRONT_CLI_DEV_DEV_HOST_H

#include "front/cli/dev/dev_setup.h"

struct dev_host_options {
    const struct dev_setup *setup;
    struct dev_trace *trace;
    struct dev_http *http;
    const volatile sig_atomic_t *stop;
    /** Called between rounds; true ends the run. `ready` says whether the
     * consumers have caught up. */
    bool (*poll)(void *arg, bool ready);
    void *arg;
};

/** Connects the loaded application, and disconnects it at the end. *started
 * says whether the scripts were deployed. */
enum status dev_host_run(struct application *app,
                         const struct dev_host_options *options, bool *started,
                         struct diag *diag) MUST_CHECK;

#endif
