/*
 * Template -- the files of the small application that `moontide new` writes.
 */
#ifndef HOST_FRONT_CLI_DEVELOP_TEMPLATE_H
#define HOST_FRONT_CLI_DEVELOP_TEMPLATE_H

#include "base/arena.h"
#include "base/status.h"

#include <limits.h>
#include <stdbool.h>

struct template_file {
    const char *path; /* relative, folders separated by / */
    const char *text;
};

/** Reads lua/moontide/template.lua into `arena`. The files end with a NULL
 * path. */
enum status template_files(struct arena *arena,
                           const struct template_file **files,
                           struct diag *diag) MUST_CHECK;

/** Finds the folder with the editor annotations of the API; false if absent. */
bool template_annotations(char folder[PATH_MAX]);

#endif
