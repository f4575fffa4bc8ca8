/*
 * Missed range -- the positions at which a consumer had no handler for an event
 * type. Ranges are rows of MOONTIDE_STATE. A writer holds the lock
 * of the consumer's checkpoint 0.
 *
 * Invariant: an event of the range's type and aggregates was missed if, and
 * only if, it lies after its partition's checkpoint when the handler left, and
 * not after its partition's checkpoint when the handler returned. For example,
 * two partitions are at 10 and 14, and later at 30 and 25. Events 12 and 28
 * were missed only in the first partition.
 */
#ifndef HOST_ENGINE_ROWS_MISSED_RANGE_H
#define HOST_ENGINE_ROWS_MISSED_RANGE_H

#include "engine/rows/aggregate_set.h"
#include "engine/rows/checkpoint.h"
#include "store/schema/state_table.h"

#define MISSED_NO_END     INT64_MAX
#define MISSED_STREAM_KEY 0

enum missed_phase {
    MISSED_OPEN,    /* the handler is absent */
    MISSED_CLOSED,  /* it has returned, and dead letters are due */
    MISSED_INEXACT, /* the edges are unknown, so it is only a warning */
};

/** The checkpoints at one end of a range. */
struct missed_edge {
    int64_t key; /* identifies the key function that chose the partitions */
    struct checkpoints at;
};

struct missed_range {
    enum missed_phase phase;
    /* It is one of several ranges of its type, as when the handler has stayed
     * but lost the aggregates. */
    bool narrowed;
    /* The rollback cannot run yet, so hosts with the handler may continue. */
    bool deferred;
    /* When an ordinary deployment opened it, or 0 if a rollback did. */
    int64_t removed_at;
    /* Of a closed or narrowed range. A type has only one other range. */
    const char *id;
    struct text type;          /* ends with NUL; may be "*" */
    const struct text *except; /* the types that "*" leaves out */
    size_t nexcept;
    struct aggregate_set aggregates; /* all, unless some have moved or stayed */
    int64_t after, upto; /* bound the events that have no dead letter yet */
    /* While the range is open, `returned` is where another consumer has begun
     * to handle the type, or has no partitions. */
    struct missed_edge left, returned;
    /* Batches that began at `after` and did not commit, and the last position
     * that such a batch has read. */
    int64_t attempts, suspect_through;
};

/** The ranges of one consumer and source. The caller sets the first four
 * members, and zeroes the rest. */
struct missed_ranges {
    const struct state_table *state;
    const struct consumer_row *row;
    const char *source;
    struct arena *arena;
    struct missed_range *list;
    size_t count;
};

/** Adds either the closed ranges or the others to the list. */
enum status missed_ranges_read(struct missed_ranges *all, bool closed,
                               struct diag *diag) MUST_CHECK;
enum status missed_ranges_read_all(struct missed_ranges *all,
                                   struct diag *diag) MUST_CHECK;

/** Stores a range, or deletes it if it is empty. The list is not changed. */
enum status missed_range_put(const struct missed_ranges *all,
                             const struct missed_range *range,
                             struct diag *diag) MUST_CHECK;
enum status missed_range_delete(const struct missed_ranges *all,
                                const struct missed_range *range,
                                struct diag *diag) MUST_CHECK;

/** The key of its row among the closed ranges, or among the others. */
const char *missed_range_key(const struct missed_range *range);

bool missed_range_is_ordinary(const struct missed_range *range);

bool missed_range_is_wildcard(const struct missed_range *range);
bool missed_range_covers(const struct missed_range *range, struct text type);

/** Leaves the type out of a range of "*". Returns whether that has changed the
 * range. */
bool missed_range_exclude(struct missed_range *range, struct text type,
                          struct arena *arena);

/** For a seek that raises the epoch: the consumer reads the events after the
 * position again. */
enum status missed_ranges_seek(struct missed_ranges *all, int64_t position,
                               struct diag *diag) MUST_CHECK;

enum status missed_ranges_clear(struct missed_ranges *all,
                                struct diag *diag) MUST_CHECK;

#endif
