/*
 * Dev version -- the configuration and the scripts of one save.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_VERSION_H
#define HOST_FRONT_CLI_DEV_DEV_VERSION_H

#include "front/cli/dev/dev_trace.h"

struct dev_version {
    struct settings settings;
    struct application app;
};

/** Loads the configuration, without the settings that describe production.
 * On OK, the caller must call settings_free. */
enum status dev_version_settings(const struct cli *cli, const char *database,
                                 struct settings *settings,
                                 struct diag *diag) MUST_CHECK;

/** Loads the files, and needs no database. *version is NULL after a failure. */
enum status dev_version_load(struct dev_trace *trace, const char *database,
                             struct dev_version **version,
                             struct diag *diag) MUST_CHECK;
void dev_version_free(struct dev_version *version); /* NULL is allowed */

/** Appends the names of the files that differ, or nothing if none does. */
void dev_version_compare(const struct dev_version *old,
                         const struct dev_version *next, struct buffer *names);

/** Prints the warnings of `next` that `old` does not have. `old` may be NULL.
 */
void dev_version_warn(const struct dev_version *old,
                      const struct dev_version *next,
                      struct dev_screen *screen);

/** Names the scripts that have changed after *since but were not loaded, and
 * sets *since to now. */
void dev_version_note_unused(const struct dev_version *version,
                             struct timespec *since, struct dev_screen *screen);

#endif
