/*
 * Database settings -- `databases`, the URLs of other programs' databases that
 * sources read.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_DATABASES_H
#define HOST_APP_CONFIG_SETTINGS_DATABASES_H

#include "app/config/settings.h"
#include "script/vm/table_file.h"

bool settings_databases_has_key(const char *key);

/** Takes one entry of `databases`. CONFIG unless it is a name with a URL. */
enum status settings_databases_take(struct settings *settings,
                                    const struct table_entry *entry,
                                    const char *where,
                                    struct diag *diag) MUST_CHECK;

/** NULL if no database has this name. */
const char *settings_databases_url(const struct settings *settings,
                                   const char *name);

#endif
