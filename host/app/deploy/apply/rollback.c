/*
 * A host that starts with older scripts beside newer hosts deploys nothing. It
 * stores a request for a rollback, and the hosts of its scripts poll here.
 *
 * Invariant: older scripts deploy themselves only if the newer hosts have been
 * silent for lease.duration while this host could write. A failed poll restarts
 * the wait, because a database outage silences healthy hosts too. Besides, one
 * of their hosts must have started since the newest release was deployed, or
 * the silence must have lasted deploy.abandon_after and a consumer must wait.
 * The second case stores no request, which would outlast the newer hosts'
 * return and turn their next restart into a rollback.
 *
 * Example: hosts A and B run release 1, and B is updated to release 2. If B
 * dies, no request exists, so a crash does not undo the upgrade. A can only
 * become an acting owner (adoption.c). If host C starts with release 1 before B
 * stops, release 1 is deployed about one lease after that stop. If B was only
 * disconnected, it finds that its release was rolled back, and deploys it
 * again.
 */
#include "app/deploy/apply/rollback.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/apply/reserving.h"
#include "app/deploy/facts/later_hosts.h"
#include "app/deploy/facts/unsupervised_hosts.h"
#include "app/running_hosts.h"
#include "engine/rows/reservation.h"

#define POLLS_PER_LEASE 10
#define RENEWALS        10 /* within deploy.keep_missed */

int64_t rollback_interval(const struct application *app)
{
    return app->settings->lease_duration_us / POLLS_PER_LEASE;
}

static enum status end_request(const struct activations *known,
                               struct rollback *r, struct diag *diag)
{
    enum status status = STATUS_OK;

    r->requested = 0;
    r->reserves = false;
    if (r->has_reserved)
        status = reservation_withdraw(&known->state, r->instance, diag);
    r->has_reserved = status != STATUS_OK;
    return status;
}

/* Returns whether the later hosts have been silent for long enough. `elapsed`
 * is the time since the last poll. */
static bool count_silence(const struct application *app, struct rollback *r,
                          const struct later_hosts *later, int64_t elapsed)
{
    const int64_t beat = running_hosts_interval(app);
    /* A record that vanishes before it can expire belongs to a host that has
     * just stopped, and that gets a whole lease to return. */
    const bool stopped = later->heard_at < r->heard_at &&
                         r->silent_us < 2 * beat;

    /* The database may have been unreachable during a long pause. */
    r->silent_us += elapsed < beat ? elapsed : beat;
    if (r->polled_at == 0 || later->heard_at > r->heard_at || stopped)
        r->silent_us = 0;
    r->heard_at = later->heard_at;
    return !later->runners.any &&
           r->silent_us >= app->settings->lease_duration_us &&
           (later->heard_at == 0 || r->silent_us >= 3 * beat);
}

static enum status renew(struct application *app, struct rollback *r,
                         struct diag *diag)
{
    const int64_t keep = app->settings->deploy_keep_missed_us;
    enum status status;

    if (!r->reserves || keep == 0 || clock_monotonic() < r->renew_at)
        return STATUS_OK;
    status = reserving_renew(app, diag);
    if (status == STATUS_OK)
        r->renew_at = clock_monotonic() + keep / RENEWALS;
    return status;
}

static enum status pursue(struct activations *known, struct rollback *r,
                          bool *due, struct diag *diag)
{
    struct application *app = known->deployment->app;
    const int64_t elapsed = clock_monotonic() - r->polled_at;
    /* The owners forget the reservations of an instance that seemed dead. */
    const bool was_away = r->polled_at == 0 ||
                          elapsed > app->settings->lease_duration_us / 2;
    struct later_hosts later;
    /* Heartbeats fail too while the database refuses this write. */
    enum status status = release_request(&known->state, app->script,
                                         &known->release, diag);

    if (status == STATUS_OK)
        status = later_hosts_read(app, &known->state, &known->manifest,
                                  &known->release, &later, diag);
    if (status == STATUS_OK)
        status = renew(app, r, diag);
    if (status != STATUS_OK)
        return status;
    *due = count_silence(app, r, &later, elapsed);
    if (!r->reserves || (strcmp(later.owners, r->owners) == 0 && !was_away))
        return STATUS_OK;
    r->has_reserved = true;
    memcpy(r->owners, later.owners, sizeof(r->owners));
    return reserving_store(app, r->instance, diag);
}

static bool may_abandon(const struct activations *known)
{
    const struct release *release = &known->release;

    return known->deployment->app->settings->deploy_abandon_after_us > 0 &&
           release_is_older(release) && release->deployed != release->number;
}

static enum status watch(struct activations *known, struct rollback *r,
                         bool *due, struct diag *diag)
{
    struct application *app = known->deployment->app;
    const int64_t elapsed = clock_monotonic() - r->polled_at;
    struct later_hosts later;
    bool runs = false;
    enum status status = release_watch(&known->state, &known->release, diag);

    if (status == STATUS_OK)
        status = unsupervised_hosts_follow(&known->state, &known->release,
                                           &runs, diag);
    if (status == STATUS_OK)
        status = later_hosts_read(app, &known->state, &known->manifest,
                                  &known->release, &later, diag);
    if (status != STATUS_OK)
        return status;
    /* A newer host runs, or may have come and gone unseen. */
    if (runs || elapsed > running_hosts_timeout(app) ||
        r->newest != known->release.newest)
        r->polled_at = 0;
    /* An interrupted rollback must end, even if no consumer waits any more. */
    *due = count_silence(app, r, &later, elapsed) &&
           r->silent_us >= app->settings->deploy_abandon_after_us &&
           (r->waits || known->release.is_disturbed);
    return STATUS_OK;
}

enum status rollback_poll(struct application *app, struct rollback *r,
                          bool *due, struct diag *diag)
{
    const struct deployment deployment = {.app = app, .script = app->script};
    struct activations known = {.deployment = &deployment};
    const struct release *release = &known.release;
    enum status status = activations_read(&known, diag);
    /* The stored request is missing at first, and after a failover. */
    const bool remembered = r->requested == release->newest &&
                            (r->newest == 0 ||
                             release->deployed != release->number);

    *due = false;
    if (status == STATUS_OK && release_is_older(release) &&
        (release->is_requested || remembered)) {
        r->requested = release->newest;
        r->watches = false;
        status = pursue(&known, r, due, diag);
    } else if (status == STATUS_OK) {
        *due = release_is_displaced(release);
        r->watches = may_abandon(&known);
        status = end_request(&known, r, diag);
        if (status == STATUS_OK && r->watches)
            status = watch(&known, r, due, diag);
    }
    if (status == STATUS_OK)
        r->newest = release->newest;
    r->polled_at = status == STATUS_OK && (r->requested != 0 || r->watches)
                       ? clock_monotonic()
                       : 0;
    activations_free(&known);
    return status;
}
