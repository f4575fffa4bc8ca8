/*
 * MySQL watch -- a thread that checks on a silent session through a second
 * connection. It closes the session's socket if the server hangs, was replaced,
 * or is not working on the request. The session therefore needs no read
 * timeout. The watch also interrupts overdue statements, because MySQL's own
 * time limit applies only to SELECT.
 *
 * Every function except mysql_watch_open accepts NULL and then does nothing.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_WATCH_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_WATCH_H

#include "driver/db/mysql/mysql_url.h"

#include <stdatomic.h>
#include <stdint.h>

#define MYSQL_WATCH_NEVER INT64_MAX

struct mysql_watch;

struct mysql_watched {
    const struct mysql_url *url; /* borrowed */
    /** The name of a lock that the session holds, or "" if there is none.
     * Unlike a connection id, the name cannot refer to another session after a
     * restart or failover. */
    char lock[64];
    unsigned long id; /* the connection's; identifies it if there is no lock */
    int socket;
    int64_t probe_timeout_us;
};

/** One wait for the server. Times are clock_monotonic. */
struct mysql_wait {
    int64_t probe_interval_us;
    int64_t deadline; /* see db_deadline; 0: none */
    /** After this time, a server that lacks the session's lock is considered
     * lost. */
    int64_t overdue_at;
    int64_t interrupt_at; /* after this time, every statement is interrupted */
    const atomic_bool *abandoned; /* if set, interrupts at once; may be NULL */
};

/** UNAVAILABLE if the thread cannot start. */
enum status mysql_watch_open(const struct mysql_watched *watched,
                             struct mysql_watch **watch,
                             struct diag *diag) MUST_CHECK;
void mysql_watch_close(struct mysql_watch *watch);

void mysql_watch_arm(struct mysql_watch *watch, const struct mysql_wait *wait,
                     int64_t now);
/** Replaces the wait with one that closes the session's socket at this time. */
void mysql_watch_cut_at(struct mysql_watch *watch, int64_t time);
/** Ends the wait. After this returns, the watch does not touch the session.
 * Returns mysql_watch_gave_up. */
bool mysql_watch_disarm(struct mysql_watch *watch);
/** Whether an interruption was sent since the last mysql_watch_arm. */
bool mysql_watch_fired(struct mysql_watch *watch);
/** Whether the watch has closed the session's socket. An answer that arrived
 * after a hang must then be discarded. */
bool mysql_watch_gave_up(struct mysql_watch *watch);

#endif
