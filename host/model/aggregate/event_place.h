/*
 * Event place -- finds the numbers that an append has given to events. A
 * buffered command needs them only if its handler uses one.
 */
#ifndef HOST_MODEL_AGGREGATE_EVENT_PLACE_H
#define HOST_MODEL_AGGREGATE_EVENT_PLACE_H

#include "driver/db/db.h"

struct event_place {
    const char *table;
    char id[UUID_TEXT_LEN + 1];
    int64_t sequence, position; /* unchanged if the event is not stored */
};

/** Statuses as db_lookup. */
enum status event_place_find(struct db *db, struct event_place *places,
                             size_t count, struct diag *diag) MUST_CHECK;

#endif
