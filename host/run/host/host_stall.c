#include "engine/recovery/recovery.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/fire.h"
#include "engine/step/step.h"
#include "run/host/host_parts.h"
#include "run/host/host_shadow.h"
#include "sql_statements.h"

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

    if (hosted->stall_backoff.cap_us == 0)
        hosted->stall_backoff = backoff_make(STALL_MIN_US, STALL_MAX_US);
    hosted->stalled = true;
    hosted->stalled_until = clock_monotonic() +
                            backoff_next(&hosted->stall_backoff);
    undo_counts(host, hosted);
    stay_away(host, hosted);

    if (hosted->stall_logged != hosted->error.status)
        log_write(&host->app->log,
                  consumer->declaration.superseded ? LOG_WARN : LOG_ERROR,
                  &(struct log_about){.consumer = consumer->name.name,
                                      .topic = consumer->source},
                  "is stalled: %s", hosted->error.message);
    hosted->stall_logged = hosted->error.status;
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
    if (hosted->declared.consumer.declaration.outdated)
        host_release_poll_soon(host);
    else if (host_shadow_may_explain(hosted))
        hosted->reload = true;
    else
        host_stall(host, hosted);
    return STATUS_OK;
}

enum status host_yield(struct host *host, struct host_consumer *hosted,
                       struct diag *diag)
{
    const struct consumer_name *name = &hosted->declared.consumer.name;
    const struct db_value params[] = {
        db_string(name->type), db_string(name->name),
        db_string(host->release.standing.files.host)};
    bool other = false, undone;
    int64_t one;
    enum status status;

    if (clock_monotonic() >= hosted->yields_until)
        return STATUS_OK;
    status = pending_commit_wait(&host->pending_commit, &undone, diag);
    if (status == STATUS_OK)
        status = db_query_int64(host->app->db,
                                DB_BIND_ALL(SQL_CONSUMER_OTHER_HOST, params),
                                &one, &other, diag);
    if (status != STATUS_OK || !other)
        return status;
    return diag_set(diag, STATUS_CONFIG,
                    "this host lacks a secret or an allowed host for its "
                    "calls, and leaves it to the other hosts");
}

/* Checks the consumer before it asks for partitions again, so that a failing
 * retry does not disturb other hosts. */
static enum status begin_again(struct host *host, struct host_consumer *hosted)
{
    enum status status = host_yield(host, hosted, &hosted->error);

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

        if (!hosted->stalled || hosted->held || now < hosted->stalled_until)
            continue;
        hosted->stalled = false;
        status = begin_again(host, hosted);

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
