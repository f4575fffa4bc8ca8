/*
 * WAL growth watch -- logs a warning when another program makes the database's
 * files grow, and repeats it periodically. The process that advances the
 * high-water marks calls it. It never touches a transaction.
 */
#ifndef HOST_RUN_UPKEEP_WAL_GROWTH_WATCH_H
#define HOST_RUN_UPKEEP_WAL_GROWTH_WATCH_H

#include "app/application.h"

/** Zero-initialize. Times are monotonic. */
struct wal_growth_watch {
    int64_t polled_at;
    int64_t logged_at; /* time of the last warning, or 0 */
    bool seen;         /* the last check found growth */
};

/** Checks for growth if a check is due. May be called at any rate. */
void wal_growth_watch_poll(struct wal_growth_watch *watch,
                           struct application *app);

#endif
