/*
 * Later hosts -- the signs of life of hosts whose scripts follow the running
 * ones.
 */
#ifndef HOST_APP_DEPLOY_FACTS_LATER_HOSTS_H
#define HOST_APP_DEPLOY_FACTS_LATER_HOSTS_H

#include "app/deploy/facts/release.h"
#include "app/deploy/facts/runners.h"

struct later_hosts {
    struct runners runners; /* of the declared consumers that they own */
    int64_t heard_at; /* their latest unexpired heartbeat or record, or 0 */
    char
        owners[DIGEST_LEN + 1]; /* changes with the owners of those consumers */
    bool await_levelling; /* a consumer of these scripts has MANIFEST_UNEVEN */
};

enum status
later_hosts_read(struct application *app, const struct state_table *state,
                 const struct manifest *manifest, const struct release *release,
                 struct later_hosts *later, struct diag *diag) MUST_CHECK;

#endif
