/*
 * Upgrade -- migrates the application's database. Only `run`, `dev` and
 * `schema upgrade` do that, so that a newer program which merely looks at a
 * database cannot lock out its hosts.
 */
#ifndef HOST_APP_DEPLOY_APPLY_UPGRADE_H
#define HOST_APP_DEPLOY_APPLY_UPGRADE_H

#include "app/application.h"
#include "store/migration/migration.h"

/** The options of a migration by a host of this application. */
struct migration_options upgrade_options(struct application *app);

/** Whether application_reach has failed for an older schema that a start may
 * migrate. */
bool upgrade_is_due(const struct application *app, const struct diag *diag);

/** Returns the refusal that a start would get after the migration, or OK. The
 * application must not be connected. */
enum status upgrade_check(struct application *app,
                          struct diag *diag) MUST_CHECK;

/** Migrates, and then calls application_reach. `stop` may be NULL. */
enum status upgrade_reach(struct application *app, unsigned needs,
                          const volatile sig_atomic_t *stop,
                          struct diag *diag) MUST_CHECK;

#endif
