/*
 * Script check -- a separate process that loads the scripts and exits. Scripts
 * that loop or crash while loading then cannot harm the supervisor or a worker.
 *
 * It reports the outcome on a channel (CHANNEL_LOADED or CHANNEL_FAILED), and
 * writes the result to a file from the supervisor. Its fields (channel_field)
 * are the digest, the name and digest of each file, an empty field, and the
 * bundle.
 */
#ifndef HOST_RUN_WORKER_SCRIPT_CHECK_H
#define HOST_RUN_WORKER_SCRIPT_CHECK_H

#include "app/config/settings.h"
#include "base/arena.h"
#include "script/vm/source_set.h"

#include <sys/types.h>

/* Descriptors inherited from the supervisor. */
#define SCRIPT_CHECK_CHANNEL_FD 3
#define SCRIPT_CHECK_OUT_FD     4

/** Scripts that have loaded. A zeroed struct means that there are none. */
struct checked_files {
    struct arena arena;
    char digest[DIGEST_LEN + 1];
    struct source_digest *files;
    size_t nfiles;
    struct text bundle;
};

/** Call first. USAGE if no supervisor started this process. */
enum status script_check_attach(pid_t supervisor, struct diag *diag) MUST_CHECK;
/** Runs the check and reports its outcome. */
enum status script_check_run(const struct settings *settings,
                             struct diag *diag) MUST_CHECK;
/** Reports a failure that occurs before script_check_run. */
void script_check_report_failure(const struct diag *diag);

/** Parses the result in `fd` into a zeroed struct, for the supervisor. INVALID
 * if the result is malformed. */
enum status script_check_take(int fd, struct checked_files *checked,
                              struct diag *diag) MUST_CHECK;
/** Frees and zeroes the struct. */
void checked_files_free(struct checked_files *checked);

#endif
