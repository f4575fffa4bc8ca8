/*
 * Release link -- finds a database file that would be left behind when a
 * symbolic link moves to the folder of the next release.
 */
#ifndef HOST_APP_CONFIG_RELEASE_LINK_H
#define HOST_APP_CONFIG_RELEASE_LINK_H

#include "app/config/settings.h"

/** CONFIG if a relative path leads through a release link. Logs a warning for
 * another link, which may be one. Call it before settings_pin_database. */
enum status release_link_check(const struct settings *settings,
                               const struct log *log,
                               struct diag *diag) MUST_CHECK;

#endif
