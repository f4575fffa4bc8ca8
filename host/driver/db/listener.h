/*
 * Listener -- signals that another process may have committed, so that a
 * waiting host need not poll constantly. It uses server notifications or
 * changes to the database's file, and carries no data. The owner must still
 * poll occasionally, because a signal may be lost or come too early (a file is
 * written before the commit is visible).
 *
 * No function here blocks; the owner waits with poll(2). A listener has its own
 * connection.
 */
#ifndef HOST_DRIVER_DB_LISTENER_H
#define HOST_DRIVER_DB_LISTENER_H

#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>

struct listener;

/**
 * Starts listening. `channel` is a query that returns the channel's name, for
 * databases that have channels; it is copied. Returns OK with *listener NULL if
 * this kind of database has no notifications. CONFIG or UNAVAILABLE if it
 * cannot start.
 */
enum status listener_open(const char *url, struct text channel,
                          struct listener **listener,
                          struct diag *diag) MUST_CHECK;
void listener_close(struct listener *listener); /* NULL is allowed */

/** Returns the descriptor and `events` for poll(2). Both may change after each
 * listener_take. */
int listener_fd(const struct listener *listener, short *events);

/** Whether the listener is fully set up. Until then, the owner should poll the
 * database more often. */
bool listener_hears(const struct listener *listener);

/** Consumes pending signals without blocking. *heard is true if the owner
 * should poll the database: after a signal, and when setup completes. After a
 * failure the listener is unusable: close it, poll, and open another. */
enum status listener_take(struct listener *listener, bool *heard,
                          struct diag *diag) MUST_CHECK;

#endif
