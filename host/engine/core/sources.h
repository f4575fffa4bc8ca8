/*
 * Sources -- a declaration with several sources runs as one struct consumer per
 * source. They share the consumer's row and its leases, so one process writes a
 * key. Checkpoints and undelivered messages belong to one source.
 */
#ifndef HOST_ENGINE_CORE_SOURCES_H
#define HOST_ENGINE_CORE_SOURCES_H

#include "engine/core/consumer.h"

/** A replay, summed over all sources. */
struct sources_replay {
    int64_t through; /* CHECKPOINT_NONE: no source is replayed */
    int64_t done;
    bool incomplete;
};

static inline struct consumer *sources_first(struct consumer *consumer)
{
    return consumer->sources.first != NULL ? consumer->sources.first : consumer;
}

/** Names all sources of the declaration. `names` is borrowed. */
void sources_set(struct consumer *consumer, const char *const *names,
                 size_t count);

/** Appends `consumer` to the list that begins with `first`, or starts a list if
 * they are the same. All arguments are borrowed. `mark` is NULL outside a host.
 */
void sources_link(struct consumer *first, struct consumer *consumer,
                  const struct high_water_mark *mark);

/** Reads the stored progress of a replay. */
enum status sources_read_replay(const struct consumer *consumer,
                                struct sources_replay *replay,
                                struct diag *diag) MUST_CHECK;

#endif
