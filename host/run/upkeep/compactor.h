/*
 * Compactor -- schedules, paces and logs the compaction of read model topics.
 * store/topic/models/compaction.h does the deleting.
 *
 * A run visits all topics, batch by batch. It pauses between batches so that it
 * uses a tenth of the time and hardly slows the consumers. Time spent waiting
 * for consumers does not count as work. Failed work is left to the next run.
 */
#ifndef HOST_RUN_UPKEEP_COMPACTOR_H
#define HOST_RUN_UPKEEP_COMPACTOR_H

#include "app/application.h"
#include "store/topic/models/compaction.h"

struct compactor_swept; /* run/upkeep/compactor.c */

enum compactor_phase {
    COMPACTOR_RESTS,
    COMPACTOR_BEGINS,
    COMPACTOR_SEEKS, /* finding the next topic */
    COMPACTOR_DELETES,
    COMPACTOR_SWEEPS,
};

/** Zero-initialize, and free with compactor_free. */
struct compactor {
    enum compactor_phase phase;
    bool begun;      /* due_at is valid */
    bool at_once;    /* this run does not pause, and keeps recent messages */
    int64_t due_at;  /* time of the next step, on the caller's clock */
    int64_t run_at;  /* start of the run, on the caller's clock */
    int64_t cost_us; /* time for which the last step blocked other work */
    size_t messages; /* batch size */
    struct compaction topic;
    struct compactor_swept *swept; /* per topic; kept between runs */
    size_t nswept;
    int64_t superseded, tombstones; /* deleted from the topic in this run */
};

/**
 * Time of the next step on the clock of `now`, which must be monotonic.
 * INT64_MAX if the schedule is "none".
 */
int64_t compactor_due(struct compactor *compactor,
                      const struct application *app, int64_t now);

/**
 * Compacts one batch. Only a connection failure is returned. Other errors are
 * logged, and the work is left to the next run.
 */
enum status compactor_step(struct compactor *compactor, struct application *app,
                           int64_t now, struct diag *diag) MUST_CHECK;

/**
 * Starts a run without pauses, for a process that exits when idle. It deletes
 * messages that were superseded more than one schedule interval ago. The run
 * lasts until compactor->phase is COMPACTOR_RESTS.
 */
void compactor_finish(struct compactor *compactor,
                      const struct application *app);

/** Forgets the progress in all topics; an interrupted run starts again. Call it
 * after each reconnect, because a failover reuses positions. */
void compactor_forget(struct compactor *compactor);

void compactor_free(struct compactor *compactor);

#endif
