/*
 * Handover -- lets a consumer take a moved event type
 * (app/deploy/facts/moves.h) exactly where the other consumer stopped, or
 * objects to the deployment.
 */
#ifndef HOST_APP_DEPLOY_PLAN_HANDOVER_H
#define HOST_APP_DEPLOY_PLAN_HANDOVER_H

#include "app/deploy/plan/plan.h"

enum obstacle {
    OBSTACLE_NONE,
    OBSTACLE_REPEATS,
    OBSTACLE_LAGS,
    OBSTACLE_RETURNS,
    OBSTACLE_UNDELIVERED,
    OBSTACLE_SAGAS,
    OBSTACLE_RUNS,
    OBSTACLE_WAITS
};

/* A consumer that takes types. */
struct taker {
    const struct moves *moves;
    const struct party *party;
    const struct move
        *move; /* the one with the obstacle, or any; may be NULL */
    enum obstacle obstacle;
    bool may_halt; /* no consumer passes its events meanwhile */
    int64_t *
        *targets; /* checkpoints by source and partition; NULL if they stay */
};

/** In the caller's transaction: fills the members after `party`. */
enum status handover_judge(struct taker *taker, struct diag *diag) MUST_CHECK;

/** Objects to the moves of a consumer that keeps running its former scripts. */
void handover_object_to_waiting(struct taker *taker, const char *name);

/** The finding's message. It lives in the arena of the moves. */
const char *handover_describe(const struct taker *taker);

/** Adds a finding for each consumer that takes a type. */
enum status handover_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
