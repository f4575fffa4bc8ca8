/*
 * Needed rights -- checks that the database user has the privileges that these
 * declarations need. The check runs before the host registers an instance, a
 * membership or a lease.
 */
#ifndef HOST_DEPLOY_NEEDED_RIGHTS_H
#define HOST_DEPLOY_NEEDED_RIGHTS_H

#include "app/application.h"

/**
 * Checks the host's own tables. REFUSED names the user, table and privilege,
 * or a unique key that is missing from a table that the host writes.
 */
enum status needed_rights_host(struct application *app,
                               const struct script *script,
                               struct diag *diag) MUST_CHECK;

/** Checks the projections' query tables, which must exist. */
enum status needed_rights_read_models(struct application *app,
                                      const struct script *script,
                                      struct diag *diag) MUST_CHECK;

/** The TABLE_BITs of the core tables whose unique keys a host with these
 * declarations cannot start without. */
uint64_t needed_rights_keys(const struct declaration *list, size_t count);

#endif
