#include "engine/recovery/recovery.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/fire.h"
#include "engine/step/step.h"
#include "run/host/host_parts.h"
#include "run/host/host_shadow.h"

/* Each retry of a stalled consumer takes its partitions back from other hosts,
 * so retries back off. */
#define STALL_MIN_US (CLOCK_SECOND / 4)
#define STALL_MAX_US (4 * CLOCK_SECOND)

/* The leases stay while any source of the declaration can continue. */
static void stay_away(struct host *host, const struct host_consumer *hosted)
{
    bool all = true, blocked = false;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *other = &host->consumers[i];

        if (other->lease != hosted->lease)
            continue;
        all &= other->stalled;
        blocked |= other->stalled && !host_table_is_absent(other);
    }
    coordinator_stay_away(&host->lease.coordinator, hosted->lease,
                          all || blocked);
}

/* Attempts that were counted in advance will not be made, and only the holder
 * of the leases can undo their counts. If that fails, they count as crashes. */
static void undo_counts(struct host *host, const struct host_consumer *hosted)
{
    struct diag ignored;

    for (size_t i = 0; i < host->nconsumers; i++) {
        struct consumer *c = &host->consumers[i].declared.consumer;

        if (host->consumers[i].lease == hosted->lease &&
            recovery_end(c, &ignored) == STATUS_OK)
            (void)!fire_end(c, &ignored);
    }
}

void host_stall(struct host *host, struct host_consumer *hosted)
{
    const struct consumer *consumer = &hosted->declared.consumer;
    struct diag why;

    if (hosted->stall_backoff.cap_us == 0)
        hosted->stall_backoff = backoff_make(STALL_MIN_US, STALL_MAX_US);
    hosted->stalled = true;
    hosted->stalled_until = clock_monotonic() +
                            backoff_next(&hosted->stall_backoff);
    undo_counts(host, hosted);
    stay_away(host, hosted);
    hosted->absence.adopted = false;
    /* Only the adoption knows if these scripts are the later ones, and why they
     * wait. */
    if (consumer->declaration.superseded && hosted->stall_logged == STATUS_OK &&
        adoption_try(host->app, &hosted->declared, host_rollback_reason(host),
                     &hosted->absence, &why) == STATUS_REFUSED)
        hosted->error = why;
    if (hosted->absence.adopted)
        return; /* the error is over, and the retry will end the stall */
    if (hosted->stall_logged != hosted->error.status)
        log_write(&host->app->log,
                  consumer->declaration.superseded ? LOG_WARN : LOG_ERROR,
                  &(struct log_about){.consumer = consumer->name.name,
                                      .topic = consumer->source},
                  "is stalled: %s", hosted->error.message);
    hosted->stall_logged = hosted->error.status;
}

bool host_awaits_adopted(const struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].stalled && host->consumers[i].absence.adopted)
            return true;
    return false;
}

enum status host_handle_error(struct host *host, struct host_consumer *hosted,
                              enum status status, struct diag *diag)
{
    if (status == STATUS_OK)
        return STATUS_OK;
    if (backoff_helps(status))
        return diag_set(
            diag, status, "%s '%s': %s", hosted->declared.consumer.name.type,
            hosted->declared.consumer.name.name, hosted->error.message);
    if (host_shadow_may_explain(hosted))
        hosted->reload = true;
    else
        host_stall(host, hosted);
    return STATUS_OK;
}

/* Checks the consumer before it asks for partitions again, so that a failing
 * retry does not disturb other hosts. */
static enum status begin_again(struct host *host, struct host_consumer *hosted)
{
    enum status status = STATUS_OK;

    if (hosted->declared.consumer.declaration.superseded ||
        hosted->declared.consumer.declaration.unowned)
        status = adoption_try(host->app, &hosted->declared,
                              host_rollback_reason(host), &hosted->absence,
                              &hosted->error);
    if (status == STATUS_OK)
        status = host_table_check(hosted, &hosted->error);
    if (status != STATUS_OK)
        return status;
    if (!hosted->started)
        return host_start_late(host, hosted, &hosted->error);
    status = checkpoint_cache_reload(&hosted->declared.consumer,
                                     &hosted->error);
    hosted->reload = status != STATUS_OK;
    if (status == STATUS_OK)
        status = step_check(&hosted->declared.consumer, &hosted->error);
    return status;
}

enum status host_end_stalls(struct host *host, struct diag *diag)
{
    int64_t now = clock_monotonic();

    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        enum status status;

        if (!hosted->stalled || now < hosted->stalled_until)
            continue;
        hosted->stalled = false;
        status = begin_again(host, hosted);
        if (status == STATUS_OK && hosted->absence.adopted)
            hosted->stall_logged = STATUS_OK;
        status = host_handle_error(host, hosted, status, diag);
        hosted->stalled |= status != STATUS_OK;
        if (status != STATUS_OK)
            return status;
        if (hosted->stalled)
            continue;
        stay_away(host, hosted);
    }
    return STATUS_OK;
}
