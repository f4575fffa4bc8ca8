/*
 * Script check -- a separate process that loads the scripts and exits. Scripts
 * that loop or crash while loading then cannot harm the supervisor or a worker.
 *
 * It reports the outcome on a channel (CHANNEL_LOADED or CHANNEL_FAILED). It
 * writes the result to shared memory from the supervisor: the length of the
 * version's description (4 bytes, little-endian), the description
 * (script_version_write), and the bundle.
 */
#ifndef HOST_RUN_WORKER_SCRIPT_CHECK_H
#define HOST_RUN_WORKER_SCRIPT_CHECK_H

#include "app/config/settings.h"
#include "app/deploy/facts/script_version.h"

#include <sys/types.h>

/* Descriptors inherited from the supervisor. */
#define SCRIPT_CHECK_CHANNEL_FD 3
#define SCRIPT_CHECK_OUT_FD     4

/** Call first. USAGE if no supervisor started this process. */
enum status script_check_attach(pid_t supervisor, struct diag *diag) MUST_CHECK;
/** Runs the check and reports its outcome. */
enum status script_check_run(const struct settings *settings,
                             struct diag *diag) MUST_CHECK;
/** Reports a failure that occurs before script_check_run. */
void script_check_report_failure(const struct diag *diag);

/**
 * Parses the result in `fd`, for the supervisor. Free the version with
 * script_version_free. INVALID if the result is malformed.
 */
enum status script_check_take(int fd, struct script_version *version,
                              struct buffer *bundle,
                              struct diag *diag) MUST_CHECK;

#endif
