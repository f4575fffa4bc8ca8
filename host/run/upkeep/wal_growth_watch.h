/*
 * Burden watch -- tells the log when another program makes the database's files
 * grow, and again now and then while it does. Whoever moves the high-water
 * marks asks for a look; it never touches a transaction.
 */
#ifndef HOST_RUN_UPKEEP_WAL_GROWTH_WATCH_H
#define HOST_RUN_UPKEEP_WAL_GROWTH_WATCH_H

#include "app/application.h"

/** Starts as all zero. Times are monotonic. */
struct wal_growth_watch {
    int64_t polled_at;
    int64_t logged_at; /* 0: the log does not know of it */
    bool seen;         /* by the last look */
};

/** May be called as often as one likes. */
void wal_growth_watch_poll(struct wal_growth_watch *watch,
                           struct application *app);

#endif
