/*
 * Closed streams -- a stream is closed if its last event is stream.Closed and
 * its aggregate type is stored as closable. MOONTIDE_CLOSED_STREAMS lists these
 * streams. The SQL append routines follow the same rules.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_CLOSED_STREAMS_H
#define HOST_STORE_TOPIC_EVENTS_CLOSED_STREAMS_H

#include "driver/db/db.h"
#include "store/schema/state_table.h"
#include "store/topic/events/event_store.h"

/** The kind of the rows in MOONTIDE_STATE. Their names are aggregate types. */
#define CLOSED_STREAMS_KIND "closable"

/** Whether the type is stored as closable. */
enum status closed_streams_is_closable(struct db *db,
                                       struct text aggregate_type,
                                       bool *closable,
                                       struct diag *diag) MUST_CHECK;

/** Stores a type as closable, in the caller's transaction. It is never removed,
 * because a stream cannot be reopened. */
enum status closed_streams_allow(struct event_store *store,
                                 const struct state_table *state,
                                 const char *aggregate_type,
                                 struct diag *diag) MUST_CHECK;

/** Returns REFUSED, marked with REFUSAL_CLOSED. */
enum status closed_streams_refuse(struct text aggregate_type,
                                  struct text aggregate_id, struct diag *diag);

#endif
