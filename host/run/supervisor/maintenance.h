/*
 * Maintenance -- the supervisor's database work: it writes the heartbeats of
 * live workers, advances the high-water marks, expires captured events, and
 * records the exits and failed attempts of dead workers. It has its own thread,
 * so that the event loop never waits for the database. It runs no script.
 *
 * Call these functions on the loop's thread. The two threads share only the
 * fields that one mutex protects.
 */
#ifndef HOST_RUN_SUPERVISOR_MAINTENANCE_H
#define HOST_RUN_SUPERVISOR_MAINTENANCE_H

#include "app/config/settings.h"
#include "base/uuid.h"
#include "engine/recovery/crash_record.h"

#include <uv.h>

struct maintenance; /* run/supervisor/maintenance.c */

/** Callbacks, which run on the loop's thread. */
struct maintenance_events {
    /** Marks have advanced, so there may be new messages. `marks` has a bit for
     * each enum high_water_mark_kind. */
    void (*moved)(void *arg, unsigned marks);
    /**
     * The thread has ended and its handle is closed; maintenance_close is
     * allowed. With a `refusal`, it has ended by itself, because the schema
     * excludes this program.
     */
    void (*ended)(void *arg, NULLABLE const struct diag *refusal);
    void *arg;
};

/** Starts the thread. `host_id` is borrowed. */
enum status maintenance_open(uv_loop_t *loop, const struct settings *settings,
                             const char *host_id, bool quiet,
                             const struct maintenance_events *events,
                             struct maintenance **maintenance,
                             struct diag *diag) MUST_CHECK;

/**
 * Sets the instances that get the next heartbeat. Call it again before each
 * heartbeat, or none is written. Returns the monotonic start time of the last
 * heartbeat that reached the database, or 0.
 */
int64_t maintenance_keep_alive(struct maintenance *maintenance,
                               const char *const *ids, size_t count);

/** A worker that has died. */
struct dead_worker {
    char instance[UUID_TEXT_LEN + 1];
    int number;       /* worker number, for the log */
    bool has_attempt; /* whether `attempt` is to be recorded as failed */
    struct attempt attempt;
    struct attempt_end end;
};

/**
 * Records the worker's failed attempt, releases its leases and deletes its
 * instance row. Its host's files count for one more lease. Retries until the
 * database responds.
 */
void maintenance_record_exit(struct maintenance *maintenance,
                             const struct dead_worker *dead);

/** Whether a worker's exit is still to be recorded. */
bool maintenance_exits_pending(struct maintenance *maintenance);

/** Tries the remaining work once and ends the thread; `ended` follows. */
void maintenance_stop(struct maintenance *maintenance);
void maintenance_close(struct maintenance *maintenance);

/** Reports that a process of this host may have appended messages. */
void maintenance_expect_messages(struct maintenance *maintenance);

/** The shortest time between two wakeups for marks that workers have moved. */
int64_t maintenance_wake_gap(const struct maintenance *maintenance);

/** Reports how many consumers the current release declares. */
void maintenance_set_consumers(struct maintenance *maintenance, size_t count);

#endif
