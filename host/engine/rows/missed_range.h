/*
 * Missed range -- the positions at which a consumer had no handler for some
 * events. Each range is a JSON row of MOONTIDE_STATE. A writer holds the lock
 * of the consumer's checkpoint 0.
 *
 * Invariant: an event of a range was missed if, and only if, it lies after its
 * partition's checkpoint when the handler left, and not after its partition's
 * checkpoint when the handler returned. For example, two partitions are at 10
 * and 14, and later at 30 and 25. Events 12 and 28 were missed only in the
 * first partition.
 */
#ifndef HOST_ENGINE_ROWS_MISSED_RANGE_H
#define HOST_ENGINE_ROWS_MISSED_RANGE_H

#include "engine/rows/checkpoint.h"
#include "engine/rows/event_set.h"
#include "store/schema/state_table.h"

#define MISSED_CLASS                                                           \
    "rollback" /* of the dead letters, after any deployment                    \
                */

#define MISSED_STREAM_KEY  0
#define MISSED_UNKNOWN_KEY (-1)

enum missed_phase {
    MISSED_OPEN,   /* the handler is absent */
    MISSED_CLOSED, /* it has returned, and dead letters are due */
    /* Another consumer has taken the events. If `returned` has partitions, that
     * consumer began there, in a later deployment. */
    MISSED_TAKEN,
    /* The consumer has taken the events from one that was further, at `left`.
     */
    MISSED_INHERITED,
};

/** The checkpoints at one end of a range. */
struct missed_edge {
    int64_t key; /* identifies the key function that chose the partitions */
    struct checkpoints at;
};

enum missed_side { MISSED_BEFORE, MISSED_AFTER, MISSED_UNKNOWN };

struct missed_range {
    enum missed_phase phase;
    struct event_set events;
    /* Without partitions, `left` is the checkpoints of a removed consumer. */
    struct missed_edge left, returned;
    int64_t removed_at;
    bool is_new; /* this deployment opens it; not stored */
    /* Of a closed range: its dead letters are written up to `after`. Then the
     * batches that began there and did not commit, and the last position that
     * such a batch has read. */
    int64_t after, attempts, suspect_through;
};

/** The ranges of one consumer and source. The caller sets the first four
 * members, and zeroes the rest. */
struct missed_ranges {
    const struct state_table *state;
    const char *consumer_id, *source;
    struct arena *arena;
    struct missed_range *list;
    size_t count;
};

enum status missed_ranges_read(struct missed_ranges *all,
                               struct diag *diag) MUST_CHECK;

/** Replaces the stored ranges by the list, except for finished ones. */
enum status missed_ranges_write(const struct missed_ranges *all,
                                struct diag *diag) MUST_CHECK;

/** Appends to the list, unless the range has no events. */
void missed_ranges_add(struct missed_ranges *all, struct missed_range range);

/** Takes the events out of the ranges of one phase, and returns those parts. */
struct missed_ranges missed_ranges_cut(struct missed_ranges *all,
                                       enum missed_phase phase,
                                       struct event_set events);

/** For a backward seek: the consumer reads the later events again. */
enum status missed_ranges_seek(struct missed_ranges *all, int64_t position,
                               struct diag *diag) MUST_CHECK;

/** `partition` is the one that the edge's key function gives, or -1. */
enum missed_side missed_edge_side(const struct missed_edge *edge,
                                  int64_t position, int partition);

/** The edge that has passed every event that `a` or `b` has passed. Its key is
 * unknown if the two have different keys, and their positions overlap. */
struct missed_edge missed_edge_later(struct missed_edge a, struct missed_edge b,
                                     struct arena *arena);

/** An edge with all partitions at one position, which fits every key. */
struct missed_edge missed_edge_level(int64_t position, struct arena *arena);

#endif
