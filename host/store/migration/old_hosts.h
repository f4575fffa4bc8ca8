/*
 * Old hosts -- finds the hosts and workers that would run during a migration.
 * A record may be that of a killed host, so only a renewed one proves life.
 */
#ifndef HOST_STORE_MIGRATION_OLD_HOSTS_H
#define HOST_STORE_MIGRATION_OLD_HOSTS_H

#include "store/migration/migration.h"

struct old_hosts {
    size_t count;      /* records that have not expired */
    int64_t seen_at;   /* the latest sign of life */
    char machine[256]; /* where that came from */
};

/** How long after its last record a host of schema version 2 counts as stopped.
 */
int64_t old_hosts_timeout(int64_t lease_duration_us);

enum status old_hosts_read(struct db *db,
                           const struct migration_options *options,
                           struct old_hosts *hosts,
                           struct diag *diag) MUST_CHECK;

/** REFUSED, with the remedy. */
enum status old_hosts_refuse(const struct old_hosts *hosts, struct diag *diag);

#endif
