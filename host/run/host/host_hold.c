/*
 * A new key function needs all partitions at one position. Each worker
 * therefore runs such a consumer up to the highest stored checkpoint, and no
 * further. That position stops moving once the last worker has seen the offer.
 */
#include "run/host/host_hold.h"

#include "app/deploy/facts/changed.h"
#include "engine/rows/checkpoint.h"
#include "engine/step/checkpoint_cache.h"
#include "model/http/caller.h"
#include "run/host/host_parts.h"

static bool is_busy(const struct host_consumer *hosted)
{
    const struct declared_consumer *d = &hosted->declared;

    return (d->caller != NULL && caller_is_suspended(d->caller)) ||
           (d->route != NULL && d->routing->is_busy(d->route));
}

bool host_holds(const struct host_consumer *hosted)
{
    return hosted->declared.consumer.declaration.outdated ||
           (hosted->held && hosted->level_to == 0 && !is_busy(hosted));
}

static enum status find_level(struct host_consumer *hosted, struct diag *diag)
{
    const struct consumer *c = &hosted->declared.consumer;
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints stored;
    enum status status;

    checkpoints_init(&stored, c->env->partitions);
    status = checkpoint_read(c->env->db, c->row.id, c->source, &stored, &lock,
                             diag);
    if (status == STATUS_OK &&
        consumer_is_behind(c, checkpoints_highest(&stored)))
        hosted->level_to = checkpoints_highest(&stored);
    checkpoints_free(&stored);
    return status;
}

static enum status hold(struct host_consumer *hosted, enum changed changed,
                        struct diag *diag)
{
    enum status status = STATUS_OK;

    hosted->held = true;
    hosted->level_to = 0;
    if (!hosted->started || hosted->stalled || is_busy(hosted))
        return STATUS_OK;
    status = checkpoint_cache_save(&hosted->declared.consumer, diag);
    return status == STATUS_OK && changed == CHANGED_KEY
               ? find_level(hosted, diag)
               : status;
}

/* A listener that has never called runs on. Its first call ends that. */
static bool hold_calls(struct host *host)
{
    bool busy = host_tasks_have_calls(host);

    host->hold.calls = true;
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        const struct declared_consumer *d = &hosted->declared;

        hosted->held |= d->route != NULL ||
                        (d->caller != NULL && caller_has_called(d->caller));
        busy |= !hosted->stalled && !host_holds(hosted) && is_busy(hosted);
    }
    return busy;
}

enum status host_hold(struct host *host, const struct script *next,
                      bool *drained, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        const enum changed changed = changed_in(host->app->script, next,
                                                hosted->declared.declaration);

        if (changed == CHANGED_NOT)
            continue;
        /* The deployment may already have renamed it, so it must not stall. */
        status = hold(hosted, changed, diag);
        if (!backoff_helps(status))
            status = STATUS_OK;
        *drained &= hosted->level_to == 0;
    }
    *drained &= !hold_calls(host);
    return status;
}

bool host_hold_delays_switch(struct host *host, const struct script *next)
{
    const int64_t now = clock_monotonic();

    if (host->hold.switch_by == 0)
        host->hold.switch_by = now + host->app->settings->http_timeout_us;
    /* The changed consumers are fenced, so their calls cannot finish. */
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct declared_consumer *d = &host->consumers[i].declared;

        if (changed_in(host->app->script, next, d->declaration) != CHANGED_NOT)
            d->consumer.declaration.outdated = host->consumers[i].held = true;
    }
    return hold_calls(host) && now < host->hold.switch_by;
}

void host_hold_end(struct host *host)
{
    host->hold = (struct host_hold){.calls = false};
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        hosted->held = false;
        hosted->level_to = 0;
        consumer_check_release(&hosted->declared.consumer);
    }
}
