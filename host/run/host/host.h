/*
 * Host -- runs the declared consumers in this process. Each round keeps the
 * leases and high-water marks current, and gives every consumer one step.
 * `moontide run` and the testing kit use the same code.
 */
#ifndef HOST_RUN_HOST_HOST_H
#define HOST_RUN_HOST_HOST_H

#include "app/application.h"
#include "run/host/host_release.h"

#include <signal.h>

struct host; /* run/host/host_parts.h */
struct attempt_slot;

/** NULL or zeroed options mean a host without a supervisor. */
struct host_options {
    /** The instance id that the supervisor assigned. With NULL, the host
     * creates an instance and sends its own heartbeats between steps. */
    const char *instance_id;
    /** Shows the supervisor the current call; may be NULL. */
    struct attempt_slot *slot;
    /** The supervisor sends heartbeats and advances the marks. */
    bool supervised;
    /** This worker replaces another in a running host. Halted consumers stay
     * halted, because only a start of the whole host retries them. */
    bool replaces;
    /** An earlier worker has made this host's start, so this one deploys
     * nothing at once. The application is opened without APPLICATION_TABLES. */
    bool joins;
    /** It keeps running, so a consumer whose table is locked can start later.
     */
    bool stays;
    /** Optional. Called whenever a member of the report changes. */
    void (*reports)(void *arg, const struct host_release_report *report);
    void *reports_arg;
    /** Called by host_run between rounds to wait at most `us` microseconds.
     * Returns true, early, if there may be new work. It may also return false
     * early. With NULL, the host waits for the database (run/upkeep/wake.h). */
    bool (*wait)(void *arg, int64_t us);
    void *wait_arg;
    /** Optional. Called by host_run between rounds, and may request a reload
     * (run/host/host_release.h). Its status is handled like a round's. */
    enum status (*between)(void *arg, struct host *host, struct diag *diag);
    void *between_arg;
    /** Called by host_run with the cause when a database outage begins or a
     * reconnection fails, and with NULL when it ends, so that the supervisor
     * can log it once for all workers. With NULL, the host logs it. */
    void (*error)(void *arg, const struct diag *why);
    void *error_arg;
    /** Optional. Called after this host has appended messages that no
     * notification announces. `marks` is as for host_marks_moved, and has the
     * marks that it has seen move since. It must not block. */
    void (*wrote)(unsigned marks);
};

/** Registers the consumers, and retries those halted with APPLY_ERROR unless
 * `replaces` is set. The application must have a database, tables and scripts.
 * It and everything that `options` points to must outlive the host. The host
 * takes standing->files only if it opens. run/host/start.h calls this. */
enum status host_open(struct application *app,
                      const struct host_options *options,
                      struct host_standing *standing, struct host **host,
                      struct diag *diag) MUST_CHECK;
/** Saves the cached checkpoints, releases the leases and frees the host.
 * Retries locks and lost connections for at most half of stop_timeout. */
enum status host_close(struct host *host, struct diag *diag);

/** Returns a descriptor that host_options.wait must also watch: the wait must
 * end when it is readable. Returns -1 if there is currently none. */
int host_wakeup_fd(const struct host *host);

/** Tells the host which high-water marks the supervisor has seen move. `marks`
 * has a bit for each enum high_water_mark_kind. Without this call, a worker
 * reads a mark only rarely. */
void host_marks_moved(struct host *host, unsigned marks);

struct host_progress {
    int64_t applied; /* messages applied since the host was opened */
    int64_t failed;  /* failed messages and deadlines */
    int64_t fired;   /* saga deadlines fired */
    int64_t sent;    /* messages relayed from outboxes */
    bool idle;       /* the last round had no work */
};

/** One round: leases, marks, at most one batch per consumer, then the other
 * tasks. A lasting error of one consumer only stalls that consumer. Conflicts
 * and lost connections are returned, and the caller backs off or reconnects. */
enum status host_step(struct host *host, struct host_progress *progress,
                      struct diag *diag) MUST_CHECK;

typedef void (*host_progress_fn)(void *arg,
                                 const struct host_progress *progress);

/** Runs rounds until no work is left and the checkpoints are saved, or until
 * *stop is set. FAILED if consumers are halted at the end; the message names
 * them. */
enum status host_run_until_idle(struct host *host,
                                const volatile sig_atomic_t *stop,
                                host_progress_fn fn, void *arg,
                                struct diag *diag) MUST_CHECK;

/** Testing kit: runs rounds until no work is left. Reconnects after a lost
 * connection, and returns any other error, including a conflict. */
enum status host_drain(struct host *host, struct host_progress *progress,
                       struct diag *diag) MUST_CHECK;

/** The error of the first stalled consumer, such as a missing table, or OK. */
enum status host_stalled(const struct host *host, struct diag *diag) MUST_CHECK;
/** Makes the next round retry stalled consumers, and poll for state changes,
 * retries and deadlines. */
void host_retry_stalled(struct host *host);

/** Runs rounds until *stop is set, with adaptive polling in between. */
enum status host_run(struct host *host, const volatile sig_atomic_t *stop,
                     struct diag *diag) MUST_CHECK;

/** Testing kit: discards the reply to the next batch's commit, so that the host
 * reconnects and reads the result from the database. */
void host_lose_next_answer(struct host *host);
/** Testing kit: forgets the latest batch of every consumer, as if the reply to
 * its commit had been lost, and continues from there. */
void host_forget_last_batch(struct host *host);

#endif
