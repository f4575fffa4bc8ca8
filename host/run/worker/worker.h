/*
 * Worker -- the main function of a worker process. It opens the application,
 * runs the host, and reports its state over the channel. It stops on request,
 * and exits at once if the supervisor dies.
 */
#ifndef HOST_RUN_WORKER_WORKER_H
#define HOST_RUN_WORKER_WORKER_H

#include "app/config/settings.h"

#include <stdbool.h>
#include <sys/types.h>

/* Descriptors inherited from the supervisor. */
#define WORKER_CHANNEL_FD 3 /* the worker's side of the channel */
#define WORKER_SLOT_FD    4 /* shared memory for the attempt slot */
#define WORKER_METRICS_FD 5 /* the host's metrics, if it serves HTTP */
#define WORKER_CONFIG_FD  6 /* the result of settings_snapshot */

struct worker_options {
    const struct settings *settings;
    const char *instance_id;
    pid_t supervisor; /* the parent process */
    bool quiet;       /* warnings and errors only */
    bool replaces;    /* a worker has died, or the host is already running */
    bool deployed;    /* see host_options */
};

/**
 * Call first. Makes this process exit with its supervisor, and closes unrelated
 * descriptors. USAGE if no supervisor started it.
 */
enum status worker_attach(pid_t supervisor, struct diag *diag) MUST_CHECK;

/**
 * Loads the supervisor's copy of the configuration. The file may have changed
 * since, and all processes of a host must agree.
 */
enum status worker_settings(struct settings *settings,
                            struct diag *diag) MUST_CHECK;

/** Runs until the worker stops, and reports the outcome to the supervisor. */
enum status worker_run(const struct worker_options *options,
                       struct diag *diag) MUST_CHECK;

/** Reports a failure that occurs before worker_run to the supervisor. */
void worker_report_failure(const struct diag *diag);

#endif
