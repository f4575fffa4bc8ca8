/*
 * Aggregate set -- a set of aggregate types or event types: the listed ones, or
 * all others.
 */
#ifndef HOST_ENGINE_ROWS_AGGREGATE_SET_H
#define HOST_ENGINE_ROWS_AGGREGATE_SET_H

#include "base/arena.h"
#include "base/text.h"

/** A zeroed set is empty. The names are borrowed. */
struct aggregate_set {
    const struct text *names;
    size_t count;
    bool except; /* the set has every type but these */
};

/** The set of an `aggregates` option, where no names mean all types. */
struct aggregate_set aggregate_set_of(const struct text *names, size_t count);

bool aggregate_set_has(struct aggregate_set set, struct text name);
bool aggregate_set_is_empty(struct aggregate_set set);

/** The results live in `arena`. */
struct aggregate_set aggregate_set_both(struct aggregate_set a,
                                        struct aggregate_set b,
                                        struct arena *arena);
struct aggregate_set aggregate_set_minus(struct aggregate_set a,
                                         struct aggregate_set b,
                                         struct arena *arena);

#endif
