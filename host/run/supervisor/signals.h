/*
 * Signals -- SIGHUP and orphaned processes, for a host with or without workers.
 */
#ifndef HOST_RUN_SUPERVISOR_SIGNALS_H
#define HOST_RUN_SUPERVISOR_SIGNALS_H

#include "base/status.h"

#include <stdbool.h>
#include <sys/types.h>

/** Call before any thread starts. SIGHUP stays blocked until the process exits,
 * so it cannot end a host that is starting or stopping. Instead it makes *fd
 * readable, which the caller closes. FAILED: no descriptor is left. */
enum status signals_open_hangup(int *fd, struct diag *diag) MUST_CHECK;

/** Whether SIGHUP has arrived since the last call. Does not wait. */
bool signals_take_hangup(int fd);

/** Reaps the exited processes that a host inherits as process 1 of a container.
 * Stops at a process for which `is_awaited` is true. */
void signals_reap_orphans(bool (*is_awaited)(void *arg, pid_t pid), void *arg);

#endif
