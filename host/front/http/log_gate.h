/*
 * Log gate -- SQLite can reuse its write-ahead log only at a moment without
 * readers, and overlapping queries never leave one. When the log is too long,
 * the gate holds new queries back until the running ones have ended.
 */
#ifndef HOST_FRONT_HTTP_LOG_GATE_H
#define HOST_FRONT_HTTP_LOG_GATE_H

#include "driver/db/db.h"

#include <pthread.h>

/** Shared by the threads of queries. All but `mutex` starts as zero. */
struct admin_log_gate {
    pthread_mutex_t mutex;
    int running;
    int64_t trying_since; /* monotonic; 0: no attempt to trim has failed */
    int64_t stuck_at;     /* the size that could not be trimmed, in percent */
};

/** Returns false if the query must ask again later. */
bool admin_log_gate_enter(struct admin_log_gate *gate, struct db *db);
void admin_log_gate_leave(struct admin_log_gate *gate);

#endif
