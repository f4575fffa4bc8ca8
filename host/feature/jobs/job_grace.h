/*
 * Job grace -- decides which expired leases may be recovered. No worker can
 * renew a lease while the database refuses writes, and that must not cost its
 * jobs an attempt.
 */
#ifndef HOST_FEATURE_JOBS_JOB_GRACE_H
#define HOST_FEATURE_JOBS_JOB_GRACE_H

#include "model/typed/job_store.h"

/** One per listener. Horizons are database times, and the others monotonic. */
struct job_grace {
    int64_t polled_at, polled_horizon;
    int64_t starting_until;   /* nothing is recovered before this time */
    int64_t ends_at, horizon; /* after a gap, later leases wait for `ends_at` */
    int64_t probed_at, probed_horizon; /* of the write that began the wait */
    int64_t written_at;                /* of the last write to an expired job */
    int doubts; /* probes in a row that a gap has followed */
};

struct job_grace_poll {
    const char *listener;
    int64_t lease_us;
    int64_t now, first_expiry; /* database times */
    bool in_kit;               /* see struct job_lane_options */
};

/** Sets *until to the time up to which expired leases are recovered. Call it at
 * every poll, outside a transaction. Errors are the database's. */
enum status job_grace_horizon(struct job_grace *grace,
                              const struct typed_env *env,
                              const struct job_grace_poll *poll, int64_t *until,
                              struct diag *diag) MUST_CHECK;

/** Call it after an outage or a failed recovery, which the owners have probably
 * met too. */
void job_grace_restart(struct job_grace *grace);

#endif
