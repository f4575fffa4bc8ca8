/*
 * Worker watch -- determines whether a worker is alive and whether one of its
 * handlers hangs, from its attempt slot and its process state. Another process
 * writes the slot, so no value in it is trusted.
 */
#ifndef HOST_RUN_SUPERVISOR_WORKER_WATCH_H
#define HOST_RUN_SUPERVISOR_WORKER_WATCH_H

#include "engine/core/attempt_slot.h"

#include <sys/types.h>

enum worker_life {
    LIFE_WELL,
    LIFE_SILENT,  /* possibly stopped; gets no heartbeat */
    LIFE_HANDLER, /* a handler exceeded its time limit; kill it */
    /* The worker has been silent too long, either outside a handler or while
     * stopped in a handler; kill it. */
    LIFE_HUNG,
};

/** Durations, in microseconds. */
struct worker_watch_limits {
    int64_t handler; /* limits.time */
    int64_t silent;  /* time without a tick until LIFE_SILENT */
    int64_t hung;    /* time without a tick until LIFE_HUNG */
};

/** State kept between checks. Zero it for each new process. */
struct worker_watch {
    int64_t polled_at;             /* monotonic; 0: not yet */
    int64_t moved_at;              /* monotonic: when the slot last changed */
    int64_t ticked_at, started_at; /* the slot's values at `moved_at` */
    int64_t called_at;             /* monotonic: when the call began */
    int64_t waited_at;             /* monotonic: when it last waited, or 0 */
    int64_t excused; /* microseconds in which that call could not run */
    int64_t stopped; /* microseconds for which the process has been stopped */
    int64_t cpu;     /* CPU ticks used as of the last check */
};

/**
 * Call this often, because events between two checks are not seen. Time in
 * which the process was stopped or unobserved does not count against a handler.
 * A handler that waits, for example for the database, gets extra time.
 */
enum worker_life worker_watch_poll(struct worker_watch *watch, pid_t pid,
                                   const struct attempt_slot *slot,
                                   const struct worker_watch_limits *limits,
                                   int64_t now);

#endif
