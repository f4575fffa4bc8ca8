/*
 * Dev setup -- the steps of `moontide dev` before its first host starts.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_SETUP_H
#define HOST_FRONT_CLI_DEV_DEV_SETUP_H

#include "front/cli/dev/dev_http.h"
#include "front/cli/dev/dev_trace.h"

struct dev_setup {
    struct buffer database; /* its URL */
    int lock;
    bool has_own_file;
    char instance[40]; /* the id of this folder's hosts */
};

/** Loads cli->settings, binds the socket, initializes or resets the database,
 * and prints how to reach both. Call dev_setup_close even after a failure. */
enum status dev_setup_open(struct dev_setup *setup, struct cli *cli,
                           struct dev_http *http, struct diag *diag) MUST_CHECK;
void dev_setup_close(struct dev_setup *setup);

/** Makes the trace skip the stored events. If there are none, it appends those
 * of --seed, which needs scripts that load. */
enum status dev_setup_events(struct cli *cli, struct dev_trace *trace,
                             struct diag *diag) MUST_CHECK;

/** Whether the default database was deleted, for example by `git clean`. */
bool dev_setup_is_deleted(const struct dev_setup *setup);
/** Initializes the database again, and creates it first if it was deleted. */
enum status dev_setup_database(struct dev_setup *setup,
                               const struct settings *settings,
                               struct diag *diag) MUST_CHECK;

#endif
