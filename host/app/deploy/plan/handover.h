/*
 * Handover -- lets a consumer take a moved event type
 * (app/deploy/facts/moves.h) exactly where the other consumer stopped, or
 * objects to the deployment.
 */
#ifndef HOST_APP_DEPLOY_PLAN_HANDOVER_H
#define HOST_APP_DEPLOY_PLAN_HANDOVER_H

#include "app/deploy/facts/moves.h"
#include "app/deploy/facts/progress.h"

/** In rising priority; only the highest is reported. */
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

/** A move in one source. */
struct handover {
    const struct move *move;
    size_t source;        /* its index in the taker's declaration */
    struct progress from; /* the giver's, in the moved aggregates */
    bool may_transfer;    /* lag is no obstacle */
};

/** Events of a moved type that neither consumer handles. */
struct handover_gap {
    int64_t first, upto;
};

/** A consumer that takes types. */
struct taker {
    const struct moves *moves;
    const struct party *party;
    const struct move *move; /* the one with the obstacle, any, or NULL */
    enum obstacle obstacle;
    bool may_halt;     /* the obstacle halts only this consumer */
    bool is_passing;   /* temporary: running hosts remove the obstacle */
    bool transfers;    /* checkpoints alone do not hand everything over */
    int64_t **targets; /* by source and partition; NULL if they stay */
    struct handover *handovers;
    size_t count;
};

/** Fills the members after `party`. */
enum status handover_judge(struct taker *taker, struct diag *diag) MUST_CHECK;

/** After handover_judge: finds the events that have arrived since an earlier
 * deployment dropped the type, and that the taker will not read. There are none
 * if gap->first is above gap->upto. */
enum status handover_find_gap(const struct taker *taker,
                              const struct move *move, size_t source,
                              struct handover_gap *gap,
                              struct diag *diag) MUST_CHECK;

/** Objects to the moves of a consumer that keeps running its former scripts. */
void handover_object_to_waiting(struct taker *taker, const char *name);

#endif
