/*
 * Event correction -- changes how one stored event is read. The stored row
 * stays as it is, so removing the correction undoes it.
 */
#ifndef HOST_MODEL_EVENT_CORRECTION_H
#define HOST_MODEL_EVENT_CORRECTION_H

#include "base/arena.h"
#include "base/uuid.h"
#include "engine/rows/replay_skips.h"
#include "model/event_types.h"

struct event_correction {
    struct uuid id;
    /* A JSON merge patch (RFC 7396) for the stored payload. .data is NULL if
     * the event is ignored. */
    struct text patch;
};

/** Returns NULL if the event has no correction. */
const struct event_correction *
event_correction_find(const struct event_types *types, struct text type,
                      const struct uuid *id);

/** The corrections as the engine sees them. `types` is borrowed. */
struct corrections event_correction_digests(const struct event_types *types);

static inline bool event_correction_ignores(const struct event_correction *c)
{
    return c != NULL && c->patch.data == NULL;
}

/** Returns the patched payload in `arena`, or `payload` if there is no patch.
 * The correction may be NULL. */
struct text event_correction_apply(const struct event_correction *correction,
                                   struct text payload, struct arena *arena);

#endif
