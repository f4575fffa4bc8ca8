/*
 * Schedule event -- makes and validates the event that a schedule emits.
 */
#ifndef HOST_FEATURE_JOBS_SCHEDULE_EVENT_H
#define HOST_FEATURE_JOBS_SCHEDULE_EVENT_H

#include "app/application.h"

/** The event borrows from the schedule and from `arena`. */
struct append_event
schedule_event_make(const struct schedule_declaration *schedule, int64_t time,
                    bool manual, struct arena *arena);

/** CONFIG if a schedule's payload does not fit its event type. Needs no
 * database. */
enum status schedule_event_check(struct application *app,
                                 const struct script *script,
                                 struct diag *diag) MUST_CHECK;

/** Emits an extra event now, without changing the due times. */
enum status schedule_event_emit(struct application *app,
                                const struct schedule_declaration *schedule,
                                struct uuid *id, struct diag *diag) MUST_CHECK;

#endif
