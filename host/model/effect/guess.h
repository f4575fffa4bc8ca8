/*
 * Guess -- predicts the ids that the later units of a batch will ask for,
 * without running their handlers. It finds an id in the current unit, allowing
 * a prefix and a suffix, and looks in the same place of the later units of that
 * type. A wrong guess only wastes a read.
 */
#ifndef HOST_MODEL_EFFECT_GUESS_H
#define HOST_MODEL_EFFECT_GUESS_H

#include "engine/core/applier.h"
#include "engine/rows/delivery_name.h"

struct guess_batch {
    const struct unit *units;
    size_t count;
    size_t at; /* the running unit */
    /** Optional: returns the JSON state of the unit's saga, or TEXT_NONE. */
    struct text (*state_of)(void *arg, const struct unit *unit);
    void *arg;
    /* Its owner repeats it, at no message's cost, after read_ahead_retract. */
    bool may_assume;
};

struct guess {
    const struct guess_batch *batch;
    const struct delivery_of *delivery; /* of the running call; may be NULL */
    bool (*wanted)(const struct guess *guess, struct text id);
    const void *arg;
    size_t most;
    size_t units; /* to search, from the running one */
    /* The result: distinct ids that are `wanted`. The first is the given one.
     */
    struct text *ids;
    size_t count;
};

/** Sets `ids` and `count`, in `arena`. Each id can be a key. */
void guess_ids(struct guess *guess, struct text id, struct arena *arena);

#endif
