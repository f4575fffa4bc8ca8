/*
 * MySQL watch -- a thread that interrupts overdue statements through a second
 * connection, because MySQL's own time limit applies only to SELECT.
 *
 * Every function except mysql_watch_open accepts NULL and then does nothing.
 */
#ifndef HOST_DB_MYSQL_MYSQL_WATCH_H
#define HOST_DB_MYSQL_MYSQL_WATCH_H

#include "db/mysql/mysql_url.h"

#include <stdint.h>

struct mysql_watch;

/** Watches the session that holds the named lock. Unlike a connection id, the
 * name cannot refer to another session after a restart or failover. Borrows
 * `url`. UNAVAILABLE if the thread cannot start. */
enum status mysql_watch_open(const struct mysql_url *url, const char *lock,
                             struct mysql_watch **watch,
                             struct diag *diag) MUST_CHECK;
void mysql_watch_close(struct mysql_watch *watch);

/** From `at_us` (clock_monotonic) on, every statement is interrupted until
 * mysql_watch_disarm. */
void mysql_watch_arm(struct mysql_watch *watch, int64_t at_us);
/** No interruption is sent after this returns. */
void mysql_watch_disarm(struct mysql_watch *watch);
/** Whether an interruption was sent since the last mysql_watch_arm. */
bool mysql_watch_fired(struct mysql_watch *watch);

#endif
