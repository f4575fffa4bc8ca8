/*
 * Cleanup -- deletes old rows periodically, one batch at a time. The table in
 * cleanup.c and the features list the kinds of row. One kind only searches
 * (run/upkeep/late_watch.h).
 */
#ifndef HOST_RUN_UPKEEP_CLEANUP_H
#define HOST_RUN_UPKEEP_CLEANUP_H

#include "app/application.h"
#include "run/upkeep/retainer.h"

enum cleanup_scope {
    CLEANUP_SHARED = 1,  /* needs no scripts; a supervisor runs it */
    CLEANUP_SCRIPTS = 2, /* needs app->script; each worker runs it */
};

/** One batch of one kind. */
struct cleanup_batch {
    struct cleanup *cleanup;
    struct cleanup_turn *turn;
    struct application *app;
    const struct settings *settings;
    bool first; /* of its turn */
    bool more;  /* set if a further batch may follow */
};

struct cleanup_kind {
    const char *what;
    enum status (*run)(struct cleanup_batch *, struct diag *);
    enum cleanup_scope scope;
    int seconds; /* between turns */
    bool yields; /* busy consumers double the interval, and delay batches */
};

struct cleanup_turn {
    const struct cleanup_kind *kind;
    bool ran, more;
    int64_t ran_at; /* when the last batch of a turn began */
    void *state;    /* of the kind, from mem_alloc; cleanup_forget frees it */
};

/** The owner sets `scopes` and `host`, and zeroes the rest. */
struct cleanup {
    unsigned scopes;
    struct host *host; /* for CLEANUP_SCRIPTS */
    struct cleanup_turn *turns;
    size_t count;
    bool last; /* see cleanup_finish */
    struct retainer retainer;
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
