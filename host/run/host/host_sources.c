/* The workers of a consumer, one per source: see consumer/apply/sources.h. */
#include "base/memory.h"
#include "consumer/apply/sources.h"
#include "run/host/host_parts.h"

struct worker *host_make_workers(struct host *host, const struct script *script,
                                 size_t *count)
{
    size_t declared;
    const struct declaration *list = script_declarations(script, &declared);
    struct worker *workers;

    *count = 0;
    for (size_t i = 0; i < declared; i++)
        *count += list[i].nsources;
    workers = mem_alloc(*count * sizeof(*workers) + 1);
    for (size_t i = 0, extra = declared; i < declared; i++) {
        for (size_t s = 0; s < list[i].nsources; s++) {
            struct worker *worker = &workers[s == 0 ? i : extra++];

            declared_consumer_init(&worker->declared, host->app, &host->env,
                                   declaration_source(&list[i], s));
            worker->topic = host_topic_of(host, list[i].sources[s]);
        }
    }
    return workers;
}

size_t host_link_sources(struct host *host)
{
    size_t count = 0;

    for (size_t i = 0; i < host->nworkers; i++) {
        struct worker *worker = &host->workers[i], *first = host->workers;
        struct consumer *c = &worker->declared.consumer;

        c->first = c->next = NULL;
        c->leases.mirror = NULL;
        c->mark = &worker->topic->watch.mark;
        while (strcmp(first->declared.consumer.name.name, c->name.name) != 0)
            first++;
        worker->lease = first == worker ? count++ : first->lease;
        if (first != worker)
            sources_link(&first->declared.consumer, c);
    }
    return count;
}

bool host_sources_allow(struct host *host, struct worker *worker, bool *again)
{
    const struct consumer *c = &worker->declared.consumer;
    bool replaying = false;

    for (size_t i = 0; c->nsources > 1 && i < host->nworkers; i++) {
        struct worker *other = &host->workers[i];
        const struct consumer *o = &other->declared.consumer;

        if (other->lease != worker->lease)
            continue;
        if (!other->started || other->stuck)
            return false;
        other->reload |= o->leases.changed;
        if (!other->reload &&
            (o->row.epoch != c->row.epoch || o->row.state != c->row.state))
            other->reload = worker->reload = true;
        if (other->reload) {
            *again = true;
            return false;
        }
        replaying |= o->replay_through != CHECKPOINT_NONE;
    }
    /* The replay would discard the writes of a source that is not part of it.
     */
    return !replaying || c->replay_through != CHECKPOINT_NONE ||
           !consumer_runs(c);
}
