/*
 * Host tasks -- the work of a round other than consumers: the features' tasks,
 * side-by-side rebuilds and the index of tags.
 */
#ifndef HOST_RUN_HOST_HOST_TASKS_H
#define HOST_RUN_HOST_HOST_TASKS_H

#include "run/host/host.h"

/** Stages step in this order, and the tasks of a stage in that of features. */
enum host_stage {
    HOST_SENDS, /* closes and reports last, because the others give it work */
    HOST_WORKS,
    HOST_EMITS, /* opens and steps even after another task's error */
};

enum host_notice {
    HOST_WAKES,        /* poll in the next round, and retry what has failed */
    HOST_LISTS_LEASES, /* call host_lease_add */
    HOST_OUTAGE_ENDED, /* other workers may have had it too */
    HOST_ROWS_LOST,    /* a failover may have lost recent commits */
};

/* As the timeout for closing: do not use the database. */
#define HOST_DISCARDS INT64_C(-1)

/** `self` is `size` bytes that live as long as the host. They start with the
 * struct host pointer, and are otherwise zero at first. Any function may be
 * called while the task is closed. Those after `close` may be NULL. */
struct host_task {
    size_t size;
    enum host_stage stage;
    bool opens_early; /* its error fails the start */
    /** Called in each round, to open the task for the current scripts. */
    enum status (*open)(void *self, struct diag *);
    /** On entry, *worked says whether the round has done other work. `status`
     * is the round's so far, and is OK before HOST_EMITS. */
    enum status (*step)(void *self, enum status status, bool *worked,
                        struct diag *);
    /** Microseconds until it needs a step, at most `us`. */
    int64_t (*due)(const void *self, int64_t us);
    bool (*is_idle)(const void *self);
    /** For an idle host. BUSY: work waits for a retry or another system. */
    enum status (*report)(const void *self, struct diag *);
    /** Finishes the work in progress, for at most `timeout_us`. */
    void (*close)(void *self, int64_t timeout_us);
    void (*notify)(void *self, enum host_notice);
    /** Reads the changes made by operators and other hosts. */
    enum status (*refresh)(void *self, struct diag *);
    /** Returns the lasting error that stalls some of its work. */
    enum status (*stalled)(const void *self, struct diag *);
    /** Runs before the round's polls if only a background thread has ended the
     * host's wait. The next `step` reports the work. */
    enum status (*resume)(void *self, struct diag *);
    /** Whether closing now would repeat a call; see run/host/host_hold.h. */
    bool (*has_calls)(const void *self);
};

struct host_tasks {
    struct host_running {
        const struct host_task *task;
        void *self;
    } * items;
    size_t count;
};

void host_tasks_init(struct host *host);
void host_tasks_free(struct host *host);
void *host_tasks_self(const struct host *host, const struct host_task *task);

/* These call the function of each task, until one fails. */
enum status host_tasks_open(struct host *host, bool early,
                            struct diag *diag) MUST_CHECK;
enum status host_tasks_step(struct host *host, bool *worked,
                            struct diag *diag) MUST_CHECK;
int64_t host_tasks_due(const struct host *host, int64_t us);
bool host_tasks_are_idle(const struct host *host);
bool host_tasks_have_calls(const struct host *host);
enum status host_tasks_report(const struct host *host,
                              struct diag *diag) MUST_CHECK;
void host_tasks_close(struct host *host, int64_t timeout_us);
void host_tasks_notify(struct host *host, enum host_notice notice);
enum status host_tasks_resume(struct host *host, struct diag *diag) MUST_CHECK;
enum status host_tasks_refresh(struct host *host, struct diag *diag) MUST_CHECK;
enum status host_tasks_stalled(const struct host *host,
                               struct diag *diag) MUST_CHECK;

#endif
