#include "run/host/host_lease.h"

#include "base/memory.h"
#include "engine/core/attempt_slot.h"
#include "engine/step/checkpoint_cache.h"
#include "run/host/host_parts.h"

void host_lease_consumers(struct host *host)
{
    struct host_lease *lease = &host->lease;
    size_t count = host_link_sources(host);

    mem_free(lease->consumers);
    lease->consumers = mem_alloc(count * sizeof(*lease->consumers) + 1);
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct declared_consumer *declared = &host->consumers[i].declared;
        struct coordinator_consumer
            *own = &lease->consumers[host->consumers[i].lease];

        if (declared->consumer.sources.first != NULL) {
            own->away |= host->consumers[i].stalled;
            continue;
        }
        *own = (struct coordinator_consumer){
            .type = declared->consumer.name.type,
            .name = declared->consumer.name.name,
            .together = declared->declaration->single_owner,
            .away = host->consumers[i].stalled,
            .leases = &declared->consumer.leases,
        };
    }
    lease->coordinator.consumers = lease->consumers;
    lease->coordinator.count = count;
    host_tasks_notify(host, HOST_LISTS_LEASES);
    lease->coordinator.outdated = true;
}

void host_lease_add(struct host *host, const struct coordinator_consumer *own)
{
    struct host_lease *lease = &host->lease;

    lease->coordinator.consumers = lease->consumers = mem_grow(
        lease->consumers, lease->coordinator.count + 1, sizeof(*own));
    lease->consumers[lease->coordinator.count++] = *own;
}

enum status host_lease_open(struct host *host, struct diag *diag)
{
    host_lease_consumers(host);
    return host_lease_step(host, diag);
}

void host_lease_free(struct host *host)
{
    coordinator_free(&host->lease.coordinator);
    mem_free(host->lease.consumers);
    host->lease.consumers = NULL;
}

enum status host_lease_close(struct host *host, struct diag *diag)
{
    enum status status = coordinator_leave(&host->lease.coordinator, diag);

    if (status != STATUS_OK || host->options.supervised)
        return status;
    return high_water_mark_leave(host->app->db, host->env.instance, diag);
}

/* Saves progress before a handover, so that the new owner need not read
 * irrelevant messages again. */
static enum status save_changing(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (!host->lease.consumers[hosted->lease].changing)
            continue;
        status = checkpoint_cache_save(&hosted->declared.consumer,
                                       &hosted->error);
        status = host_handle_error(host, hosted, status, diag);
    }
    return status;
}

static enum status poll_leases(struct host *host, struct diag *diag)
{
    struct coordinator *coordinator = &host->lease.coordinator;
    bool acts;
    enum status status = coordinator_poll(coordinator, &acts, diag);

    if (status != STATUS_OK || !acts)
        return status;
    status = host_release_allows_claims(host, &acts, diag);
    if (status != STATUS_OK || !acts)
        return status;
    status = save_changing(host, diag);
    return status == STATUS_OK ? coordinator_act(coordinator, diag) : status;
}

/* Marks the routes that are sending, to delay their handover. A new owner would
 * send the same messages again. */
static void note_busy_routes(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct declared_consumer *d = &host->consumers[i].declared;
        struct coordinator_consumer
            *consumer = &host->lease.consumers[host->consumers[i].lease];

        consumer->busy = d->route != NULL && d->routing->is_busy(d->route);
        if (consumer->deferred && !consumer->busy)
            host_lease_poll_soon(host);
    }
}

enum status host_lease_step(struct host *host, struct diag *diag)
{
    struct coordinator *coordinator = &host->lease.coordinator;
    enum status status = STATUS_OK;

    /* The supervisor sends heartbeats only once it is connected. */
    coordinator->beats = !host->options.supervised ||
                         !attempt_slot_is_kept_alive(host->options.slot);
    note_busy_routes(host);
    if (coordinator_left(coordinator) > 0)
        return STATUS_OK;
    if (coordinator_is_outdated(coordinator))
        status = coordinator_join(coordinator, diag);
    if (status == STATUS_OK)
        status = coordinator_beat(coordinator, diag);
    if (status == STATUS_OK && coordinator_is_due(coordinator))
        status = poll_leases(host, diag);
    return status;
}

void host_lease_poll_soon(struct host *host)
{
    coordinator_poll_soon(&host->lease.coordinator);
}

int64_t host_lease_left(const struct host *host)
{
    return coordinator_left(&host->lease.coordinator);
}

/* --- other instances ------------------------------------------------------ */

/* Sets *rest if another instance's partition has relevant messages after
 * `position`. With a key function every message is relevant until its owner has
 * saved its progress. */
static enum status has_rest(const struct consumer *c, int64_t mark,
                            int64_t partition, int64_t position, bool *rest,
                            struct diag *diag)
{
    struct event_filter filter = c->options.filter;
    int64_t count = 0;
    enum status status;

    *rest = false;
    if (position >= mark)
        return STATUS_OK;
    if (!c->options.own_key) {
        filter.partitions = &partition;
        filter.npartitions = 1;
    }
    status = event_page_count(c->topic, c->env->db, &filter, position, mark, 1,
                              &count, diag);
    *rest = count > 0;
    return status;
}

static enum status consumer_done(const struct consumer *c, int64_t mark,
                                 bool *done, struct diag *diag)
{
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints stored;
    enum status status;

    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    status = checkpoint_read(c->env->db, c->row.id, c->source, &stored, &lock,
                             diag);
    *done = lock.replay_through == CHECKPOINT_NONE ||
            lock.state != CONSUMER_RUNNING;
    for (int p = 0; status == STATUS_OK && *done && p < stored.partitions &&
                    lock.state == CONSUMER_RUNNING;
         p++) {
        bool rest;

        if (leases_hold(&c->leases, p))
            continue;
        status = has_rest(c, mark, p, stored.position[p], &rest, diag);
        *done = !rest;
    }
    checkpoints_free(&stored);
    return status;
}

enum status host_lease_others_done(struct host *host, bool *done,
                                   struct diag *diag)
{
    enum status status = STATUS_OK;

    *done = true;
    for (size_t i = 0; status == STATUS_OK && *done && i < host->nconsumers;
         i++) {
        struct host_consumer *hosted = &host->consumers[i];
        struct consumer *c = &hosted->declared.consumer;

        /* A consumer that is stalled in this host is reported as an error, so
         * do not wait for it. */
        if (!hosted->started || hosted->stalled ||
            c->row.state != CONSUMER_RUNNING || leases_hold_all(&c->leases))
            continue;
        status = db_begin_read(host->app->db, diag);
        if (status == STATUS_OK)
            status = consumer_done(c, hosted->topic->watch.mark.mark, done,
                                   diag);
        db_rollback(host->app->db);
    }
    return status;
}
