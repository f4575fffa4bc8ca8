/*
 * Cleanup -- deletes old rows periodically, one batch at a time. The table in
 * cleanup.c lists every kind of row with its interval.
 */
#ifndef HOST_RUN_UPKEEP_CLEANUP_H
#define HOST_RUN_UPKEEP_CLEANUP_H

#include "engine/rows/failure_trace.h"
#include "feature/outbox/publishing.h"
#include "run/upkeep/retainer.h"

enum cleanup_scope {
    CLEANUP_SHARED = 1,  /* needs no scripts; a supervisor runs it */
    CLEANUP_SCRIPTS = 2, /* needs app->script; each worker runs it */
};

#define CLEANUP_KINDS 7

/** The owner sets `scopes` and `publishing`, and zeroes the rest. */
struct cleanup {
    unsigned scopes;
    const struct publishing *publishing; /* for CLEANUP_SCRIPTS */
    struct cleanup_turn {
        bool ran, more;
        int64_t ran_at; /* when the last batch of a turn began */
    } turns[CLEANUP_KINDS];
    bool last; /* see cleanup_finish */
    struct retainer retainer;
    struct trace_sweep sweep;
    struct typed_page *pages; /* per event type of the scripts `version` */
    char version[DIGEST_LEN + 1];
};

/** Deletes a batch of each kind that is due at `now`, on any monotonic clock.
 * Some kinds wait longer while consumers are `busy`. An error that a retry
 * cannot fix is logged, and that kind waits for its next turn. */
enum status cleanup_step(struct cleanup *cleanup, struct application *app,
                         int64_t now, bool busy, struct diag *diag) MUST_CHECK;

/** Whether a further batch is due at once. */
bool cleanup_has_more(const struct cleanup *cleanup);

/** Makes the shared kinds due for the last time. Their errors are then
 * returned. */
void cleanup_finish(struct cleanup *cleanup);

/** Releases and forgets all progress. Call it after each reconnect, because a
 * failover reuses positions, and at the end. */
void cleanup_forget(struct cleanup *cleanup);

#endif
