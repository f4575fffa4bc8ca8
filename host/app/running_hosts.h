/*
 * Running hosts -- determines whether a host runs. Every host confirms its row
 * in SCRIPT_VERSIONS at intervals.
 */
#ifndef HOST_APP_RUNNING_HOSTS_H
#define HOST_APP_RUNNING_HOSTS_H

#include "app/application.h"

/** The interval at which a host confirms its row. */
int64_t running_hosts_interval(const struct application *app);

/** How long after its last confirmation a host counts as stopped. It depends on
 * lease.duration, so that is soon after the leases of a killed host expire. */
int64_t running_hosts_timeout(const struct application *app);

/** Whether any host or worker runs. A killed one counts until it has expired.
 */
enum status running_hosts_any(struct application *app, bool *any,
                              struct diag *diag) MUST_CHECK;

#endif
