/*
 * Plan -- the shape of one run, which follows from its seed. Each run uses only
 * some kinds of fault and step, because one kind can hide the damage of
 * another: a rebuild restores a skipped event.
 */
#ifndef SPEC_SIMULATOR_PLAN_H
#define SPEC_SIMULATOR_PLAN_H

#include "app/config/settings.h"
#include "fault.h"

#define PLAN_NODES    3
#define PLAN_WORKERS  2
#define PLAN_RELEASES 3
#define PLAN_LEASE_US (2 * CLOCK_SECOND)
/* deploy.abandon_after, in runs with PLAN_ROLLOUTS. */
#define PLAN_ABANDON_US (4 * PLAN_LEASE_US)

/** The optional files of app/handlers. Only the first two and the last can be
 * combined. */
enum plan_part {
    PLAN_SAGAS = 1,
    PLAN_EXTRAS = 2,
    PLAN_KEYS = 4,
    PLAN_ARCHIVES = 8,
    PLAN_PEOPLE = 16,
    PLAN_CHANGES = 32,
    PLAN_CRASHES = 64,
    PLAN_ROLLOUTS = 128,
    PLAN_CALLS = 256,
    PLAN_LETTERS = 512
};

/** The sequence with which rollouts.c begins. */
enum plan_opening {
    PLAN_WITHDRAWAL_IN_OUTAGE,
    PLAN_WITHDRAWAL_IN_FREEZE,
    PLAN_SECOND_CANARY,
    PLAN_UNDONE_ROLLOUT,
    PLAN_CHOSEN_RELEASE,
    PLAN_RELOADED_RELEASE,
    PLAN_UNRUNNABLE_RELEASE,
    PLAN_INTERRUPTIONS,
    PLAN_STALLED_WORKERS,
    PLAN_OPENINGS /* random steps */
};

struct plan {
    const char
        *folder; /* has the application's releases; see scripts/simulate */
    const char *database; /* the path of a new file */
    int nodes;
    int workers[PLAN_NODES]; /* 0: a host without a supervisor */
    int batch, partitions;
    int64_t duration_us; /* of the phase with faults */
    int requests;        /* of the client, in that phase */
    int actions;         /* of the operator */
    int failovers;
    bool pooled; /* a failover leaves idle connections open */
    bool late;   /* every host reconnects late after a failover */
    bool deploys;
    bool restarts_uneven; /* deploys by a restart, while a partition lags */
    bool groups;          /* the client also sends several commands at once */
    bool only_rebuilds;   /* the operator has no other actions */
    unsigned parts;       /* enum plan_part */
    enum plan_opening opening;
    bool lacks_broker; /* only the settings of the last release have `spare` */
    struct fault_plan faults;
};

void plan_draw(struct plan *plan, uint64_t seed);
/** A short run with a fault at one call. */
void plan_short(struct plan *plan, int call, enum fault kind);

/** The settings of a release, from 1 to PLAN_RELEASES. */
const struct settings *plan_settings(const struct plan *plan, int release);

#endif
