/*
 * Module -- loads a connector on demand, so that the program starts without the
 * connectors' client libraries. A module is never unloaded, because those
 * libraries keep threads and exit handlers.
 */
#ifndef HOST_BASE_MODULE_H
#define HOST_BASE_MODULE_H

#include "base/attribute.h"
#include "base/buffer.h"
#include "base/status.h"

struct module {
    const char *version;
    const void *table;
};

/** Defines the one symbol that a module exports. */
#define MODULE_EXPORT(table)                                                   \
    __attribute__((visibility("default")))                                     \
    const struct module MODULE_SYMBOL = {MOONTIDE_VERSION, &(table)}

/** Replaces `path` with that of a file in the connectors' folder. False if it
 * is not installed. */
bool module_find(const char *name, const char *ending, struct buffer *path)
    NONNULL(1, 2, 3);

/** Returns the exported table. NULL, with CONFIG in `diag`: the module or its
 * library, the Debian package `package`, is missing. */
const void *module_load(const char *name, const char *package,
                        struct diag *diag) NONNULL(1, 2, 3);

#endif
