/*
 * Supervisor parts -- state that is private to the files that implement
 * run/supervisor/supervisor.h. Only the loop's thread uses it.
 */
#ifndef HOST_RUN_SUPERVISOR_SUPERVISOR_PARTS_H
#define HOST_RUN_SUPERVISOR_SUPERVISOR_PARTS_H

#include "base/log.h"
#include "run/supervisor/http_process.h"
#include "run/supervisor/local_files.h"
#include "run/supervisor/maintenance.h"
#include "run/supervisor/notify_systemd.h"
#include "run/supervisor/outage.h"
#include "run/supervisor/reloader.h"
#include "run/supervisor/standing.h"
#include "run/supervisor/supervisor.h"
#include "run/supervisor/worker_process.h"

#include <uv.h>

struct supervisor {
    const struct supervisor_options *options;
    char id[UUID_TEXT_LEN + 1]; /* `host` of struct worker_row */
    struct clock clock;
    struct log log;
    uv_loop_t loop;
    uv_signal_t terminate, interrupt;
    uv_timer_t check;    /* checks for hung workers */
    uv_timer_t deadline; /* enforces stop_timeout */
    uv_timer_t watchdog;
    struct notify_systemd notify;
    struct local_files files;
    struct standing standing;
    struct reloader *reloader;
    struct http_process *http;
    struct maintenance *maintenance; /* NULL until the first worker is ready */
    bool maintenance_ended;
    struct shared_memory config;  /* the settings snapshot */
    struct shared_memory metrics; /* only with an HTTP server */
    struct worker_process *workers;
    int nworkers;
    const char **kept_alive; /* space for the ids of live workers */
    bool started;            /* the first worker has been ready */
    bool stopping;           /* no more workers are started */
    int signal;              /* the signal that requested the stop, or 0 */
    int overdue;             /* workers killed after stop_timeout */
    int crashes;          /* deaths of the first worker before it was ready */
    struct diag end;      /* result of the run */
    struct outage outage; /* database errors reported by workers */
    char logged[DIAG_MESSAGE_SIZE]; /* the last logged worker failure */
    int64_t logged_at;              /* monotonic */
    int64_t relayed_at;             /* monotonic; see supervisor_wrote */
};

/** Called when a worker reports that it is ready. */
void supervisor_worker_ready(struct supervisor *supervisor,
                             struct worker_process *worker,
                             const struct channel_message *ready);
/** Called when a worker has exited and all its messages have been read. */
void supervisor_worker_gone(struct supervisor *supervisor,
                            struct worker_process *worker);

/**
 * Called when a worker is retrying after a database error, or with NULL when it
 * has recovered.
 */
void supervisor_worker_error(struct supervisor *supervisor,
                             struct worker_process *worker,
                             const struct channel_message *error);

/** Called when a worker, or with NULL the HTTP server, has appended messages.
 * It wakes the other workers if the writer has moved `marks`, and otherwise
 * only brings the next poll forward. */
void supervisor_wrote(struct supervisor *supervisor,
                      const struct worker_process *writer, unsigned marks);

/**
 * Begins a clean shutdown. `diag` is the error that caused it, or NULL if the
 * stop was requested.
 */
void supervisor_stop(struct supervisor *supervisor, const struct diag *diag);

#endif
