/*
 * Late rows -- finds the rows of a source that commit after a consumer has
 * passed their position, and records them as dead letters.
 */
#ifndef HOST_ENGINE_STEP_LATE_H
#define HOST_ENGINE_STEP_LATE_H

#include "engine/core/poll.h"

/** The schedule of one consumer's searches. Starts as all zeros. */
struct late_watch {
    int64_t due_at;     /* monotonic; 0: now */
    int64_t began;      /* monotonic start of the running search; 0: none */
    int64_t checked_at; /* `began` of the latest complete search */
    int64_t
        expired; /* holes up to this position are searched for the last time */
};

/** Queues the holes of the current page, up to `through`. */
enum status late_note_holes(struct consumer *consumer, const struct poll *poll,
                            int64_t through, struct diag *diag) MUST_CHECK;

/** Whether this process searches for the consumer's late rows. */
bool late_is_watched(const struct consumer *consumer);

/** Starts or finishes a search if one is due. Sets *worked if it found rows. */
enum status late_step(struct consumer *consumer, struct late_watch *watch,
                      bool *worked, struct diag *diag) MUST_CHECK;

#endif
