#include "run/host/host_reads.h"

#include "app/handler_reads.h"
#include "engine/batch/pending_commit.h"
#include "run/host/host_parts.h"

/* A projection that is further behind its reader may take long, so the reader
 * continues with the messages that do not need it. */
#define CLOSE_DISTANCE 20000

static bool is_running_projection(const struct host_consumer *hosted)
{
    return declaration_is_projection(hosted->declared.declaration) &&
           hosted->started && !hosted->stalled && !hosted->reload &&
           consumer_runs(&hosted->declared.consumer);
}

static int64_t position_of(void *self, const char *id, const char *source,
                           int partition)
{
    const struct host *host = self;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct consumer *c = &host->consumers[i].declared.consumer;

        if (strcmp(c->row.id, id) != 0 || strcmp(c->source, source) != 0 ||
            !leases_hold(&c->leases, partition))
            continue;
        return is_running_projection(&host->consumers[i]) &&
                       !c->leases.changed && !pending_commit_is_of(c) &&
                       c->checkpoints.reached.position[partition] > 0
                   ? c->checkpoints.reached.position[partition]
                   : 0;
    }
    return -1;
}

static bool needs_switch(void *self, const struct declaration *projection,
                         const struct declaration *reader)
{
    return host_shadow_is_awaited(self, projection, reader);
}

void host_reads_open(struct host *host)
{
    host->app->reads = handler_reads_new((struct handler_reads_host){
        host, position_of, needs_switch, &host->env.live});
}

void host_reads_close(struct host *host)
{
    handler_reads_free(host->app->reads);
    host->app->reads = NULL;
}

static int64_t lowest_of(const struct consumer *c)
{
    int64_t lowest = INT64_MAX;

    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.reached.position[c->leases.mine[i]] < lowest)
            lowest = c->checkpoints.reached.position[c->leases.mine[i]];
    return lowest;
}

int64_t host_reads_limit(const struct host *host,
                         const struct host_consumer *reader)
{
    const struct handler_reads *reads = host->app->reads;
    const struct consumer *own = &reader->declared.consumer;
    int64_t limit = INT64_MAX;

    if (!handler_reads_has(reads, own->name.name, NULL))
        return limit;
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];
        const struct consumer *c = &hosted->declared.consumer;

        if (c->topic == own->topic && is_running_projection(hosted) &&
            (hosted->advances || (hosted > reader && !hosted->is_stuck)) &&
            lowest_of(c) < limit &&
            lowest_of(own) - lowest_of(c) <= CLOSE_DISTANCE &&
            handler_reads_has(reads, own->name.name, c->name.name))
            limit = lowest_of(c);
    }
    return limit;
}

bool host_reads_hold(const struct host *host)
{
    if (host->env.live || !handler_reads_has(host->app->reads, NULL, NULL))
        return false;
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];

        if (is_running_projection(hosted) && hosted->advances &&
            consumer_is_behind(&hosted->declared.consumer,
                               hosted->topic->watch.mark.mark))
            return true;
    }
    return false;
}
