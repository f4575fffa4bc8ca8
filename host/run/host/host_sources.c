/*
 * The consumers of a declaration, one per source: see engine/core/sources.h.
 */
#include "base/memory.h"
#include "engine/core/sources.h"
#include "run/host/host_parts.h"

struct host_consumer *host_make_consumers(struct host *host,
                                          const struct script *script,
                                          size_t *count)
{
    size_t declared;
    const struct declaration *list = script_declarations(script, &declared);
    struct host_consumer *consumers;

    *count = 0;
    for (size_t i = 0; i < declared; i++)
        *count += list[i].nsources;
    consumers = mem_alloc(*count * sizeof(*consumers) + 1);
    for (size_t i = 0, extra = declared; i < declared; i++) {
        for (size_t s = 0; s < list[i].nsources; s++) {
            struct host_consumer *hosted = &consumers[s == 0 ? i : extra++];

            declared_consumer_init(&hosted->declared, host->app, &host->env,
                                   declaration_source(&list[i], s));
            hosted->topic = host_topic_of(host, list[i].sources[s]);
        }
    }
    return consumers;
}

size_t host_link_sources(struct host *host)
{
    size_t count = 0;

    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i],
                             *first = host->consumers;
        struct consumer *c = &hosted->declared.consumer;

        while (strcmp(first->declared.consumer.name.name, c->name.name) != 0)
            first++;
        hosted->lease = first == hosted ? count++ : first->lease;
        sources_link(&first->declared.consumer, c, &hosted->topic->watch.mark);
    }
    return count;
}

/* The consumer of an absent source does not follow its checkpoints, so this
 * reads them. It returns true after an error too. */
static bool may_replay(const struct consumer *c, struct host_consumer *absent)
{
    struct checkpoint_lock lock = {.replay_through = CHECKPOINT_NONE};
    struct checkpoints stored;
    struct diag ignored;
    enum status status;

    if (absent->table_reader.replayed > c->row.epoch)
        return false;
    checkpoints_init(&stored, c->env->partitions);
    status = checkpoint_read(c->env->db, c->row.id,
                             absent->declared.consumer.source, &stored, &lock,
                             &ignored);
    checkpoints_free(&stored);
    /* REFUSED: the source has no checkpoints yet. */
    if (status != STATUS_REFUSED &&
        (status != STATUS_OK || lock.replay_through != CHECKPOINT_NONE))
        return true;
    absent->table_reader.replayed = c->row.epoch + 1;
    return false;
}

bool host_sources_allow(struct host *host, struct host_consumer *hosted,
                        bool *again)
{
    const struct consumer *c = &hosted->declared.consumer;
    bool replaying = false;

    for (size_t i = 0; c->sources.count > 1 && i < host->nconsumers; i++) {
        struct host_consumer *other = &host->consumers[i];
        const struct consumer *o = &other->declared.consumer;

        if (other->lease != hosted->lease)
            continue;
        if (host_table_is_absent(other)) {
            replaying |= c->replay.through == CHECKPOINT_NONE &&
                         may_replay(c, other);
            continue;
        }
        if (!other->started || other->stalled)
            return false;
        other->reload |= o->leases.changed;
        if (!other->reload &&
            (o->row.epoch != c->row.epoch || o->row.state != c->row.state))
            other->reload = hosted->reload = true;
        if (other->reload) {
            *again = true;
            return false;
        }
        replaying |= o->replay.through != CHECKPOINT_NONE;
    }
    /* During a replay, a source that is not part of the replay must wait,
     * because the replay would discard its writes. */
    return !replaying || c->replay.through != CHECKPOINT_NONE ||
           !consumer_runs(c);
}
