/*
 * Archived events -- moves events out of the store and back, in the caller's
 * transaction. MOONTIDE_ARCHIVED_EVENTS keeps the id and a digest of each
 * deleted event, so that appending it again is still a repeat.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_ARCHIVED_EVENTS_H
#define HOST_STORE_TOPIC_EVENTS_ARCHIVED_EVENTS_H

#include "driver/db/db.h"
#include "store/topic/events/append.h"
#include "store/topic/message.h"

/** Makes every later append compare its ids with the archived ones. Otherwise
 * only an append to a closed stream does. */
void archived_events_expect(struct event_store *store);

/** Receives an archived event's sequence number and position. `differs` names
 * the first part in which the given event differs, or is NULL. */
typedef void archived_events_fn(void *arg, size_t index, int64_t sequence,
                                int64_t position, const char *differs);

/** Looks up distinct ids, and compares the rows with these events. */
enum status archived_events_find(struct event_store *store, struct db *db,
                                 const struct text *ids,
                                 const struct append_event *const *events,
                                 size_t count, archived_events_fn *fn,
                                 void *arg, struct diag *diag) MUST_CHECK;

/* The events of each call below have one aggregate type. */

/** CONFLICT if the store lacks one of the events. */
enum status archived_events_delete(struct event_store *store, struct db *db,
                                   const struct message *events, size_t count,
                                   struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

/** What the store knows of an event in a file. */
struct archived_trace {
    bool present;       /* the store has the event */
    struct text digest; /* of the deleted event, or TEXT_NONE */
};

/** Fills one trace per event, with texts in `arena`. REFUSED if the store knows
 * an id with another position, stream or type. The contents may differ. */
enum status archived_events_trace(struct event_store *store, struct db *db,
                                  const struct message *events, size_t count,
                                  struct arena *arena,
                                  struct archived_trace *traces,
                                  struct diag *diag) MUST_CHECK;

/** Whether the event has the payload and metadata with which it was deleted. */
bool archived_events_unchanged(const struct message *event,
                               const struct archived_trace *trace);

/** Deletes the digests of the traced events. */
enum status archived_events_reclaim(struct event_store *store, struct db *db,
                                    const struct message *events,
                                    const struct archived_trace *traces,
                                    size_t count, struct arena *arena,
                                    struct diag *diag) MUST_CHECK;

/** Inserts the events at their positions. The caller must index their tags. */
enum status archived_events_insert(struct event_store *store, struct db *db,
                                   const struct message *events, size_t count,
                                   struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

#endif
