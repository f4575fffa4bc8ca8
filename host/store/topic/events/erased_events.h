/*
 * Erased events -- the ids of the events that `moontide forget` has rewritten.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_ERASED_EVENTS_H
#define HOST_STORE_TOPIC_EVENTS_ERASED_EVENTS_H

#include "driver/db/db.h"

/** Sets erased[i] if the event ids[i] was erased. The ids are distinct UUIDs in
 * text form. */
enum status erased_events_find(struct db *db, const char *table,
                               const struct text *ids, size_t count,
                               bool *erased, struct diag *diag) MUST_CHECK;

#endif
