/*
 * Running hosts -- determines whether a host of an earlier release still runs.
 * Every host confirms its row in SCRIPT_VERSIONS. Since 0.4.0, it also records
 * its release in MOONTIDE_STATE, so a host without that record counts as older.
 *
 * The functions run in the caller's transaction, if one is open.
 */
#ifndef HOST_APP_RUNNING_HOSTS_H
#define HOST_APP_RUNNING_HOSTS_H

#include "app/application.h"
#include "store/schema/state_table.h"

/** The rows of MOONTIDE_STATE whose value is a host's release. */
#define RUNNING_HOSTS_KIND "host-release"

/** The interval at which a host confirms its row. */
int64_t running_hosts_interval(const struct application *app);

/** How long after its last confirmation a host counts as stopped. It depends on
 * lease.duration, so that is soon after the leases of a killed host expire. */
int64_t running_hosts_timeout(const struct application *app);

/** Records this release for the host or, unless it `runs`, deletes the record.
 * Does nothing if MOONTIDE_STATE cannot be written. */
enum status running_hosts_record(struct application *app,
                                 const struct uuid *host, bool runs,
                                 struct diag *diag) MUST_CHECK;

/** Whether a host before 0.4.0 runs. */
enum status running_hosts_has_older(struct application *app, bool *has,
                                    struct diag *diag) MUST_CHECK;

/** Whether a running host has recorded a release before this one. */
enum status running_hosts_before(struct application *app,
                                 const struct state_table *state,
                                 const char *release, bool *runs,
                                 struct diag *diag) MUST_CHECK;

/** Turns on what needs every host to have this release, or turns it off. */
enum status running_hosts_review(struct application *app,
                                 const struct state_table *state,
                                 const struct script *script,
                                 struct diag *diag) MUST_CHECK;

/** The same with the running scripts, whenever a host confirms its row or
 * a failover may have lost the result. */
enum status running_hosts_confirm(struct application *app,
                                  struct diag *diag) MUST_CHECK;

/** Defers the marks of jobs if 0.4.0 has deployed last. Call it before a
 * deployment replaces the evidence. `upgrades`: no later release has deployed.
 */
enum status running_hosts_note_former(struct application *app,
                                      const struct state_table *state,
                                      const struct script *script,
                                      bool upgrades,
                                      struct diag *diag) MUST_CHECK;

/** Whether any host or worker runs. A killed one counts until it has expired.
 */
enum status running_hosts_any(struct application *app, bool *any,
                              struct diag *diag) MUST_CHECK;

#endif
