/*
 * Moves -- decides what a deployment does with the events that listeners, sagas
 * and routes lose and gain. The functions read and write nothing. They change
 * the ranges (engine/rows/missed_range.h) in memory.
 */
#ifndef HOST_APP_DEPLOY_FACTS_MOVES_H
#define HOST_APP_DEPLOY_FACTS_MOVES_H

#include "engine/rows/missed_range.h"

struct party; /* app/deploy/plan/stored_moves.h */

/** One consumer in one source. */
struct reader {
    const struct party *party;
    /* The events that it read when it was last deployed, and now will. */
    struct event_set before, after;
    struct missed_edge at; /* its checkpoints, with its former key */
    int64_t key;           /* its next key */
    bool is_new;           /* it has no checkpoints in the source yet */
    bool replays;          /* it is new, and starts at the beginning */
    bool denies;           /* renamed_from = false */
    struct missed_ranges ranges;
    bool changes; /* result: it must be locked, stored and fenced */
};

/** Events that get a handler. `from` is `to` if they return to its range. */
struct move {
    struct reader *from, *to;
    struct event_set events;
    struct missed_range range; /* of `from` */
    struct missed_range own;   /* if `to` has had the events: its taken range */
    struct missed_edge edge;   /* the events up to here are not for `to` */
    /* The range is too old or too wide to suggest the same handler, so `to`
     * only avoids repeats. */
    bool is_weak;
};

/** The caller sets the members before `list`, and zeroes the rest. */
struct moves {
    struct arena *arena;
    int64_t now, keep_missed; /* a negative period means no dead letters */
    struct reader *readers;
    size_t nreaders;
    struct move *list;
    size_t count;
};

/** Opens a range for each loss, and finds the moves. */
void moves_find(struct moves *moves);

/** The closed ranges that the move causes if its taker continues at `at`. */
struct missed_ranges moves_letters(const struct moves *moves,
                                   const struct move *move,
                                   struct missed_edge at);

/** Records the moves. `at` of each taker must have its final checkpoints and
 * its next key. */
void moves_settle(struct moves *moves);

bool moves_is_old(const struct moves *moves, const struct missed_range *range);

/** Whether the taker also gets the giver's undelivered messages. */
bool moves_gives_rows(const struct move *move);

#endif
