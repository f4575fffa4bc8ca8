#include "feature/jobs/job_grace.h"

#include "base/clock.h"

/* A worker repeats a refused write within this time. */
#define OWNER_RETRY_US (3 * CLOCK_SECOND)
/* A slow worker has a gap before every poll, and must still recover jobs. */
#define DOUBTS_MAX 3
#define PROBES     6 /* per wait */

static int64_t least(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

void job_grace_restart(struct job_grace *grace)
{
    grace->probed_horizon = 0;
    grace->doubts = 0;
}

static void note_gap(struct job_grace *grace)
{
    if (grace->doubts >= DOUBTS_MAX)
        return;
    grace->doubts++;
    grace->probed_horizon = 0;
}

/* A gap between two polls may have been an outage, and so may the time before
 * the first poll. */
static int64_t horizon_of_polls(struct job_grace *grace,
                                const struct job_grace_poll *poll)
{
    const int64_t monotonic = clock_monotonic();
    const bool gap = grace->polled_at != 0 &&
                     monotonic - grace->polled_at > poll->lease_us / 3;

    if (gap && monotonic >= grace->ends_at) {
        grace->ends_at = monotonic + poll->lease_us;
        grace->horizon = grace->polled_horizon;
    }
    if (poll->first_expiry > poll->now)
        grace->doubts = 0;
    else if (gap)
        note_gap(grace);
    if (grace->polled_at == 0 && !poll->in_kit)
        grace->starting_until = monotonic + poll->lease_us;
    grace->polled_at = monotonic;
    grace->polled_horizon = poll->now;
    if (monotonic < grace->starting_until)
        return 0;
    return monotonic < grace->ends_at ? least(grace->horizon, poll->now)
                                      : poll->now;
}

/* Writes one expired job unchanged. An idle worker only reads, so its polls do
 * not reveal a full disk or a read-only server. */
static enum status probe(const struct typed_env *env,
                         const struct job_grace_poll *poll, struct diag *diag)
{
    struct jobs expired = {.count = 0};
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = job_store_take(env, poll->listener, JOB_RUNNING, poll->now, 1,
                                &expired, diag);
    if (status == STATUS_OK)
        status = job_store_write(env, JOB_UPDATE, &expired, diag);
    return db_end(env->db, status, diag);
}

enum status job_grace_horizon(struct job_grace *grace,
                              const struct typed_env *env,
                              const struct job_grace_poll *poll, int64_t *until,
                              struct diag *diag)
{
    const int64_t wait = least(OWNER_RETRY_US, poll->lease_us * 3 / 2);
    bool begins;

    *until = horizon_of_polls(grace, poll);
    begins = poll->first_expiry > grace->probed_horizon;
    if (poll->in_kit || poll->first_expiry > poll->now)
        return STATUS_OK;
    /* An outage can also begin and end within the wait. */
    if (begins || clock_monotonic() - grace->written_at >= wait / PROBES) {
        enum status status = probe(env, poll, diag);

        if (status != STATUS_OK)
            return status;
        grace->written_at = clock_monotonic();
    }
    if (begins) {
        grace->probed_at = grace->written_at;
        grace->probed_horizon = poll->now;
    }
    *until = clock_monotonic() - grace->probed_at < wait
                 ? 0
                 : least(*until, grace->probed_horizon);
    return STATUS_OK;
}
