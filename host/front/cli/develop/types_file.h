/*
 * Types file -- the editor annotations of an application, which are made by
 * lua/moontide/annotations.lua.
 */
#ifndef HOST_FRONT_CLI_DEVELOP_TYPES_FILE_H
#define HOST_FRONT_CLI_DEVELOP_TYPES_FILE_H

#include "app/application.h"

/* It is hidden, so it is never loaded, required or watched as a script. */
#define TYPES_FILE ".moontide-types.lua"

enum types_file_mode {
    TYPES_FILE_COMPARE, /* never writes */
    TYPES_FILE_REFRESH, /* does nothing if the file is missing */
    TYPES_FILE_CREATE,
};

/** Writes the file in the application's folder, unless it is current. *stale
 * says whether it was missing or outdated. */
enum status types_file_update(const struct application *app,
                              enum types_file_mode mode, bool *stale,
                              struct diag *diag) MUST_CHECK;

/** Loads the application in `folder`, and writes its file. */
enum status types_file_create(const char *folder, struct diag *diag) MUST_CHECK;

#endif
