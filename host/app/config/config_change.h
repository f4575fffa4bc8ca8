/*
 * Config change -- warns when the configuration on disk differs from the one
 * that the host runs with, and reads the parts that need no restart.
 */
#ifndef HOST_APP_CONFIG_CONFIG_CHANGE_H
#define HOST_APP_CONFIG_CONFIG_CHANGE_H

#include "app/config/settings.h"
#include "driver/db/db.h"

struct config_change {
    const struct settings *settings;
    const char *folder; /* relative paths start here */
    bool logged;        /* the current difference has been logged */
};

/** Warns once if the configuration file, or a file that it read, differs. */
void config_change_log(struct config_change *change, const struct log *log);

/** Sets *edited if the configuration file has changed. On OK, *now then has its
 * settings, which the caller frees. */
enum status config_change_load(const struct settings *settings,
                               struct settings *now, bool *edited,
                               struct diag *diag) MUST_CHECK;

/** Gives a database URL of the settings the credentials that its secret file
 * has now. Any other change of the URL needs a restart. */
struct db_renewal config_change_renewal(const struct settings *settings);

/** For the member `connectors` of a struct settings. */
void config_change_renew_connectors(
    const struct connector_settings *connectors,
    void (*use)(void *arg, const struct connector_settings *now), void *arg);

/** The URL of an entry of `databases`, or NULL. If the settings lack it, this
 * reads the configuration again, and the result is in `arena`. */
const char *config_change_database(const struct settings *settings,
                                   const char *name, struct arena *arena);

#endif
