/*
 * Notify -- wakes waiting hosts (driver/db/listener.h) when a transaction gives
 * them work, on databases that have notifications. On other databases, hosts
 * find the work by polling.
 */
#ifndef HOST_STORE_TOPIC_NOTIFY_H
#define HOST_STORE_TOPIC_NOTIFY_H

#include "driver/db/db.h"

/** Returns the query for listener_open, or "" if the database has no
 * notification channels. */
struct text notify_channel(const struct db *db);

/** Queues the notification in the current transaction. Repeating it has no
 * further effect. */
enum status notify_send(struct db *db, struct diag *diag) MUST_CHECK;

#endif
