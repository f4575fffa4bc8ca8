/*
 * Lock watch -- a thread that asks the server whether a metered connection
 * waits for a lock, and which session holds it. A client cannot tell a lock
 * wait from a slow statement, and a lock timeout names no session.
 *
 * It asks only after a lock timeout, or while slow calls fill most of the time.
 * Each sample has its own brief connection.
 */
#ifndef HOST_DRIVER_DB_LOCK_WATCH_H
#define HOST_DRIVER_DB_LOCK_WATCH_H

#include "base/buffer.h"
#include "base/telemetry/meter.h"
#include "driver/db/db.h"

struct lock_watch;

/** `db` must have a meter, which outlives the watch. Returns NULL if the
 * database cannot name holders, or the thread cannot start. The other functions
 * accept NULL. */
struct lock_watch *lock_watch_open(const struct db *db);
void lock_watch_close(struct lock_watch *watch);

/** Call it after `db` has reconnected. */
void lock_watch_follow(struct lock_watch *watch, const struct db *db);

/** Returns the account that was found waiting since the last call, or NULL.
 * Appends the holder, as in "session 7 (user app)". */
struct meter_account *lock_watch_take(struct lock_watch *watch,
                                      struct buffer *holder);

#endif
