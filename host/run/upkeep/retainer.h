/*
 * Retainer -- schedules and logs the deletion of expired captured events, and
 * of the rows of run/upkeep/expiry.h. topic/retention.h deletes the events.
 */
#ifndef HOST_RUN_UPKEEP_RETAINER_H
#define HOST_RUN_UPKEEP_RETAINER_H

#include "app/application.h"
#include "run/upkeep/expiry.h"
#include "topic/retention.h"

/** Zero-initialize. */
struct retainer {
    struct retention retention;
    struct expiry expiry;
    bool polled;       /* has run at least once */
    bool more_events;  /* more than one batch of events is due */
    bool more;         /* more than one batch of any kind is due */
    int64_t polled_at; /* when the last check ended */
    /* Monotonic time of the last warning about forced retention. */
    int64_t forced_logged;
    /* The topic's start and the lowest checkpoint at the time when forced
     * retention passed that checkpoint. The consumer may only have had unsaved
     * progress, so the next check determines whether messages were lost. */
    int64_t passed_start, passed_at;
    bool once; /* no check follows, so report a loss at once */
};

/**
 * Whether a batch is due at `now`, on any monotonic clock. The interval is
 * longer while `busy`.
 */
bool retainer_is_due(const struct retainer *retainer,
                     const struct application *app, int64_t now, bool busy);

/** Forgets the positions that earlier batches found. Call it after each
 * reconnect, because a failover reuses positions. */
static inline void retainer_forget(struct retainer *retainer)
{
    *retainer = (struct retainer){.once = retainer->once};
}

/** Deletes one batch of the rows that are due. */
enum status retainer_step(struct retainer *retainer, struct application *app,
                          int64_t now, struct diag *diag) MUST_CHECK;

#endif
