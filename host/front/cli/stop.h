/*
 * Stop -- SIGTERM and SIGINT ask a subcommand to finish its current work. A
 * second signal exits at once, with status 128 + the signal's number. A closed
 * pipe is a write error, not a signal.
 */
#ifndef HOST_FRONT_CLI_STOP_H
#define HOST_FRONT_CLI_STOP_H

#include <signal.h>
#include <stdint.h>

/**
 * Installs the handlers, and returns the flag that the first signal sets. In
 * subcommands that do not call it, signals keep their default action.
 */
const volatile sig_atomic_t *stop_on_signals(void);

/**
 * Makes the process exit with status 1 if it still runs this long after the
 * first signal (stop_timeout, in whole seconds).
 */
void stop_within(int64_t timeout_us);

#endif
