#include "run/host/host_rollback.h"

#include "app/deploy/apply/reserving.h"
#include "app/deploy/facts/unsupervised_hosts.h"
#include "engine/partition/instance.h"
#include "engine/step/narrow.h"
#include "run/host/host_parts.h"
#include "run/host/reload.h"

#define PAUSE_US (CLOCK_SECOND / 10)

/* The owners need one poll of the leases to notice a reservation, and one to
 * take the partitions that the others have left. */
static enum status await_owners(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    const int64_t until = clock_monotonic() +
                          2 * app->settings->lease_rebalance_us +
                          NARROW_FENCED_US;
    int64_t refreshed;
    bool obeyed;
    enum status status;

    while ((status = reserving_is_obeyed(app, &obeyed, diag)) == STATUS_OK &&
           !obeyed && clock_monotonic() < until && !*host->options.stop) {
        host_pause(host, PAUSE_US);
        status = instance_refresh(app->db, &host->env.instance, 1,
                                  app->settings->lease_duration_us, &refreshed,
                                  diag);
        if (status != STATUS_OK)
            break;
    }
    return status;
}

enum status host_rollback_open(struct host *host, struct diag *diag)
{
    const struct host_options *options = &host->options;
    struct rollback *state = &host->rollback.state;
    bool due;
    enum status status;

    *state = (struct rollback){.instance = host->env.instance,
                               .reserves = options->replaces};
    if (!options->yields || !options->stays)
        return STATUS_OK;
    state->requested = options->newest;
    state->reserves = true;
    status = rollback_poll(host->app, state, &due, diag);
    return status == STATUS_OK && state->has_reserved ? await_owners(host, diag)
                                                      : status;
}

static bool awaits_owner(const struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].stalled &&
            host->consumers[i].declared.consumer.declaration.superseded)
            return true;
    return false;
}

/* A host whose scripts are deployed, and whose consumers all run, sends no
 * statement for this. */
static bool must_poll(const struct host *host)
{
    const struct rollback *state = &host->rollback.state;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct consumer_row *row = &host->consumers[i]
                                              .declared.consumer.row;

        /* An interrupted rollback may have begun a rebuild. */
        if (host->consumers[i].stalled || row->state == CONSUMER_REBUILDING ||
            row->halt_reason == HALT_DECLARATION_CHANGED)
            return true;
    }
    return state->requested != 0 || state->reserves || state->has_reserved ||
           state->watches;
}

/* The schedules and typed events need not wait for the consumers. */
static enum status note_refusal(struct host *host, struct diag *diag)
{
    struct host_rollback *r = &host->rollback;
    struct application *app = host->app;

    diag_wrap(diag, "the running scripts cannot be deployed yet");
    if (strcmp(r->refusal.message, diag->message) != 0)
        log_write(&app->log, LOG_ERROR, NULL, "%s", diag->message);
    r->refusal = *diag;
    r->retry_at = clock_monotonic() + app->settings->lease_duration_us;
    return deployment_activate_features(
        &(struct deployment){.app = app, .script = app->script}, diag);
}

/* Older hosts must not abandon the scripts of a host without a supervisor. */
static enum status announce(struct host *host, struct diag *diag)
{
    const struct coordinator *coordinator = &host->lease.coordinator;
    struct host_rollback *r = &host->rollback;
    enum status status = STATUS_OK;

    if (host->options.supervised || !coordinator->joined)
        return STATUS_OK;
    if (r->beat_at == 0 || coordinator->beat_at - r->beat_at >
                               host->app->settings->lease_duration_us / 2)
        status = unsupervised_hosts_add(host->app, host->env.instance, diag);
    r->beat_at = status == STATUS_OK ? coordinator->beat_at : 0;
    return status;
}

enum status host_rollback_step(struct host *host, struct diag *diag)
{
    struct host_rollback *r = &host->rollback;
    const int64_t now = clock_monotonic();
    bool due;
    enum status status;

    if (!host->options.stays)
        return STATUS_OK;
    status = announce(host, diag);
    if (status != STATUS_OK || now < r->poll_at || !must_poll(host))
        return status;
    r->poll_at = now + rollback_interval(host->app);
    r->state.waits = awaits_owner(host);
    status = rollback_poll(host->app, &r->state, &due, diag);
    if (!due)
        r->refusal = (struct diag){.status = STATUS_OK};
    if (status != STATUS_OK || !due || now < r->retry_at)
        return status;
    status = host_redeploy(host, r->state.newest, diag);
    if (status != STATUS_OK)
        return backoff_helps(status) ? status : note_refusal(host, diag);
    log_write(&host->app->log, LOG_WARN, NULL, "%s",
              r->state.requested != 0
                  ? "rolled back to this host's scripts, because the hosts "
                    "with later scripts have stopped"
              : r->state.watches
                  ? "rolled back to this host's scripts, because the later "
                    "ones have had no host for deploy.abandon_after"
                  : "deployed this host's scripts again, because older ones "
                    "took over while it was silent");
    r->state.requested = 0;
    r->state.watches = false;
    return STATUS_OK;
}

void host_rollback_interrupt(struct host *host)
{
    host->rollback.state.polled_at = 0;
    host->rollback.beat_at = 0;
}

const char *host_rollback_reason(const struct host *host)
{
    const struct host_rollback *r = &host->rollback;

    if (r->refusal.status != STATUS_OK)
        return r->refusal.message;
    if (r->state.watches)
        return OWNER_ABANDONED "; otherwise the hosts go back by themselves "
                               "after deploy.abandon_after";
    return r->state.requested != 0
               ? "no host runs it with the scripts that were deployed last; "
                 "the older scripts take over "
                 "when the newer hosts have been silent for lease.duration, or "
                 "at once with `moontide reload`"
               : NULL;
}
