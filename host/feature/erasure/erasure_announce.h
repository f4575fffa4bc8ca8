/*
 * Erasure announce -- writes the event subject.Forgotten.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_ANNOUNCE_H
#define HOST_FEATURE_ERASURE_ERASURE_ANNOUNCE_H

#include "feature/erasure/erasure_work.h"

/** Lists the event's handlers in the report. Returns whether one of them reads
 * the capture topic but not the event store. */
bool erasure_announce_list(struct erasure_work *work);

/** Lists the handlers and appends the event to the event store. It is also
 * captured if a handler needs that. */
enum status erasure_announce(struct erasure_work *work,
                             struct diag *diag) MUST_CHECK;

/** The source through which a consumer receives the event, or NULL. */
const struct declaration *erasure_announce_source(const struct declaration *d);

/** Reads the subject's newest event in a topic. Its position is 0 if there is
 * none. */
enum status erasure_announce_find(struct erasure_work *work, const char *topic,
                                  struct message *event,
                                  struct diag *diag) MUST_CHECK;

#endif
