/*
 * Missed rules -- decides what a deployment does to the ranges
 * (engine/rows/missed_range.h) of a consumer. The functions read and write
 * nothing. They add actions, which app/deploy/apply/missed_record.h applies.
 */
#ifndef HOST_APP_DEPLOY_PLAN_MISSED_RULES_H
#define HOST_APP_DEPLOY_PLAN_MISSED_RULES_H

#include "app/deploy/facts/moves.h"

struct missed_action {
    bool deletes;              /* otherwise it is for missed_range_put */
    struct missed_range range; /* gets a new id if it has none */
};

/** One consumer in one source. The caller sets the members before `actions`,
 * and zeroes the rest. */
struct missed_holder {
    const struct moves *moves;
    const struct declaration *d; /* of that source */
    struct checkpoints checkpoints;
    struct missed_range *ranges; /* the rules may change this list */
    size_t count;
    struct missed_action *actions; /* to be applied in order */
    size_t nactions;
    bool fences; /* no worker may save the progress that it has in memory */
};

/** What the deployment does to the consumer. */
struct missed_change {
    const struct predecessor *former;
    enum owner_role role; /* of its next owner; OWNER_NONE if the owner stays */
    bool uneven;          /* it stays with its former scripts after all */
    bool accept;          /* `reload --accept` */
};

/** Needs the ranges that are not closed, and the checkpoints from before the
 * deployment. */
void missed_rules_open(struct missed_holder *holder, const struct party *party,
                       const struct missed_change *change);

/** Needs the ranges that are not closed, and the final checkpoints. */
void missed_rules_close(struct missed_holder *holder,
                        const struct missed_change *change);

/** Comes last. Needs all ranges of the giver, and the taker's final
 * checkpoints. */
void missed_rules_follow(struct missed_holder *from, struct missed_holder *to,
                         const struct move *move);

/** Whether an ordinary range is too old to cause dead letters. */
bool missed_rules_is_expired(const struct moves *moves,
                             const struct missed_range *range);

#endif
