/*
 * Monitor -- a thread that does the supervisor's work in a host without
 * workers. It notifies the service manager, reaps orphans and answers SIGHUP.
 */
#ifndef HOST_RUN_SUPERVISOR_MONITOR_H
#define HOST_RUN_SUPERVISOR_MONITOR_H

#include "base/log.h"

#include <signal.h>

struct attempt_slot; /* engine/core/attempt_slot.h */
struct monitor;      /* run/supervisor/monitor.c */

/** Everything is borrowed until monitor_close. */
struct monitor_options {
    struct log log;
    int hangup_fd;         /* from signals_open_hangup */
    int64_t limit_time_us; /* a handler that exceeds it trips the watchdog */
    const volatile sig_atomic_t *stop;
};

/** FAILED: the thread cannot start. */
enum status monitor_open(const struct monitor_options *options,
                         struct monitor **monitor,
                         struct diag *diag) MUST_CHECK;

/** Returns the slot to use as host_options.slot, or NULL if the monitor need
 * not watch the handlers. */
struct attempt_slot *monitor_slot(const struct monitor *monitor);

/** Call it whenever the host's readiness may have changed. */
void monitor_ready(struct monitor *monitor, bool ready, size_t consumers);
void monitor_close(struct monitor *monitor);

#endif
