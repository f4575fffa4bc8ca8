/*
 * Retainer -- deletes expired captured events with store/topic/retention.h, and
 * logs the losses of forced retention. run/upkeep/cleanup.h schedules it.
 */
#ifndef HOST_RUN_UPKEEP_RETAINER_H
#define HOST_RUN_UPKEEP_RETAINER_H

#include "app/application.h"
#include "store/topic/retention.h"

/** Zero-initialize. */
struct retainer {
    struct retention retention;
    /* Monotonic time of the last warning about forced retention. */
    int64_t forced_logged;
    /* The topic's start and the lowest checkpoint at the time when forced
     * retention passed that checkpoint. The consumer may only have had unsaved
     * progress, so the next check determines whether messages were lost. */
    int64_t passed_start, passed_at;
};

/** Deletes one batch. `later` begins a new check instead of continuing one.
 * With `last`, no check follows, so a possible loss is reported at once. */
enum status retainer_step(struct retainer *retainer, struct application *app,
                          bool later, bool last, bool *more,
                          struct diag *diag) MUST_CHECK;

#endif
