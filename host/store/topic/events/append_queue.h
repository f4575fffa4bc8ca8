/*
 * Append queue -- an append that waits in the connection's queue. The server
 * checks the ends of its streams, and a difference fails the transaction with
 * CONFLICT, in whichever call sends the queue.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_APPEND_QUEUE_H
#define HOST_STORE_TOPIC_EVENTS_APPEND_QUEUE_H

#include "store/topic/events/append.h"

/** The position of an event whose append has not been answered. */
#define APPEND_UNASSIGNED INT64_C(-1)

/** Whether the events can be queued: they go to one table of a server, state
 * their sequence numbers, have no ids of their own and close no stream. */
bool append_queue_takes(const struct event_store *store, const struct db *db,
                        const struct append_event *events, size_t count);

/**
 * Like append_events, inside a race (driver/db/db_race.h). The caller has seen
 * that no expected last event is stream.Closed.
 *
 * A counter takes one round trip for the positions. A sequence takes none, and
 * the results have APPEND_UNASSIGNED. Unless `positions` is NULL, the server's
 * answer then sets each *positions[i]; that memory must live until the queue is
 * sent or dropped.
 */
enum status append_queue(struct event_store *store, struct db *db,
                         const struct append_options *options,
                         const struct append_event *events, size_t count,
                         struct append_result *results, int64_t **positions,
                         size_t *bad, struct diag *diag) MUST_CHECK;

#endif
