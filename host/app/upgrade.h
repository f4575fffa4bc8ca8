/*
 * Upgrade -- migrates the application's database. Only `run`, `dev` and
 * `schema upgrade` do that, so that a newer program which merely looks at a
 * database cannot lock out its hosts.
 */
#ifndef HOST_APP_UPGRADE_H
#define HOST_APP_UPGRADE_H

#include "app/application.h"
#include "store/migration/migration.h"

/** The options of a migration by a host of this application. */
struct migration_options upgrade_options(struct application *app);

/** Like application_reach, but it first migrates an older schema if
 * schema.create is on. *migrated is set if that was tried. */
enum status upgrade_reach(struct application *app, unsigned needs,
                          const volatile sig_atomic_t *stop, bool *migrated,
                          struct diag *diag) MUST_CHECK;

#endif
