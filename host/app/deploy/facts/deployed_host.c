#include "app/deploy/facts/deployed_host.h"

#include "app/running_hosts.h"

/* A killed host's record outlasts its leases, so only a fresh one counts. */
#define FRESH_INTERVALS 3

enum status deployed_host_runs(struct application *app,
                               const struct release *release,
                               const struct manifest *manifest,
                               const char *name, bool *runs, struct diag *diag)
{
    const int64_t last = release_of_name(manifest, name);
    const int64_t wanted = last == release->newest ? release->deployed : last;
    struct release only = *release;
    int64_t seen_at = 0, now = 0;
    enum status status;

    *runs = wanted > 0 && wanted == release->number &&
            !release_is_displaced(release);
    if (wanted == 0 || wanted == release->number)
        return STATUS_OK;
    /* The wanted release is the only follower of the one before it. */
    only.number = wanted - 1;
    only.newest = wanted;
    status = release_last_follower(app, &only, &seen_at, diag);
    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    *runs = status == STATUS_OK &&
            now - seen_at < FRESH_INTERVALS * running_hosts_interval(app);
    return status;
}
