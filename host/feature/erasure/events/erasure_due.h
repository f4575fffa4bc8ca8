/*
 * Erasure due -- the events that a run could not erase. The request lists them,
 * because a later run would otherwise take them for new data.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_DUE_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_DUE_H

#include "feature/erasure/erasure_work.h"

/** Leaves an event to a later run. The caller reports it. `type` is TEXT_NONE
 * if it may not be personal yet. */
void erasure_due_keep(struct erasure_work *work, struct text id,
                      struct text type);
/** The same for all events of the subject. */
void erasure_due_keep_all(struct erasure_work *work);

/** Whether an earlier run has left the event. */
bool erasure_due_has(const struct erasure_work *work, struct text id);
/** Whether events of the store may be due, so that archives matter. */
bool erasure_due_in_store(const struct erasure_work *work);

/** Reports the due events that no search finds, because the scripts no longer
 * declare their type as personal. */
void erasure_due_report_lost(struct erasure_work *work,
                             const struct event_types *types);

#endif
