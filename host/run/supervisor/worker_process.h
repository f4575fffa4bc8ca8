/*
 * Worker process -- the supervisor's handle on one worker: it starts the
 * process, exchanges messages with it, kills it and reaps it. Each start is a
 * new instance.
 */
#ifndef HOST_RUN_SUPERVISOR_WORKER_PROCESS_H
#define HOST_RUN_SUPERVISOR_WORKER_PROCESS_H

#include "app/ipc/channel.h"
#include "app/ipc/shared_memory.h"
#include "base/backoff.h"
#include "base/uuid.h"
#include "engine/recovery/crash_record.h"
#include "run/supervisor/worker_watch.h"

#include <stdbool.h>
#include <uv.h>

struct supervisor;

enum worker_phase {
    WORKER_ABSENT,   /* no process; a restart may be scheduled */
    WORKER_STARTING, /* has not yet reported that it is ready */
    WORKER_RUNNING,
    WORKER_ENDING, /* asked to stop, or killed */
    WORKER_ENDED,  /* reaped; its handles are being closed */
};

struct worker_process {
    struct supervisor *supervisor;
    int number; /* from 1 */
    enum worker_phase phase;
    char instance[UUID_TEXT_LEN + 1]; /* id of the latest start */
    struct channel_report report;
    bool reported; /* `report` is set */
    uv_process_t process;
    uv_pipe_t channel;
    /* Number of libuv handles still open; the process handle is closed
     * first. */
    int handles;
    struct channel_reader reader;
    struct shared_memory memory; /* holds the worker's attempt slot */
    struct worker_watch watch;
    uv_timer_t restart;
    struct backoff backoff;
    /* monotonic end of the wait for the previous exit to be recorded */
    int64_t exit_record_until;
    bool ever_ready;
    int64_t ready_at;      /* monotonic; 0: not yet */
    int64_t kept_alive_at; /* monotonic time of the first keep-alive, or 0 */
    bool in_outage;      /* it has reported that its database is unreachable */
    bool stopped;        /* reported a clean stop */
    bool hung;           /* killed because a handler exceeded its time limit */
    bool failed;         /* `failure` is set */
    struct diag failure; /* the reported error, or the reason for the kill */
    int64_t exit_code;
    int exit_signal;
};

void worker_process_init(struct worker_process *worker,
                         struct supervisor *supervisor, int number);
/**
 * Starts the process. supervisor_worker_gone always follows eventually, even if
 * spawning fails.
 */
void worker_process_start(struct worker_process *worker);
/** Sends a message. Does nothing if the process is not running. */
void worker_process_send(struct worker_process *worker, enum channel_type type);
void worker_process_notify(struct worker_process *worker,
                           enum channel_type type, int64_t number,
                           struct text text);
/** Whether there is a process. */
bool worker_process_alive(const struct worker_process *worker);
/**
 * Checks that the worker is alive, and kills it if it hangs. Returns true if
 * the supervisor may write its heartbeat.
 */
bool worker_process_check(struct worker_process *worker,
                          const struct worker_watch_limits *limits);
/** Notes that the supervisor writes this worker's heartbeats. `beaten_at` is
 * the start time of the last heartbeat written. Once such a heartbeat has
 * included the worker, the worker stops writing its own heartbeats. */
void worker_process_kept_alive(struct worker_process *worker,
                               int64_t beaten_at);
/** Sends SIGKILL. `why` is the reason for the log, or NULL. */
void worker_process_kill(struct worker_process *worker, const char *why);
/** Whether the worker stopped cleanly, on request or by itself. */
bool worker_process_ended_well(const struct worker_process *worker);
/** Gets the attempt that the worker was making when it ended; false if none. */
bool worker_process_attempt(const struct worker_process *worker,
                            struct attempt *attempt, struct attempt_end *end);
/** Describes the exit, for example "was ended by signal 9". */
void worker_process_how(const struct worker_process *worker, char *out,
                        size_t size);
/** Restarts the worker after its backoff. */
void worker_process_restart(struct worker_process *worker);
/** Cancels any restart and closes the timer. */
void worker_process_close(struct worker_process *worker);

#endif
