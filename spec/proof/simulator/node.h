/*
 * Node -- a machine whose service manager keeps one host running. The host is a
 * single process, or a supervisor with workers.
 */
#ifndef SPEC_SIMULATOR_NODE_H
#define SPEC_SIMULATOR_NODE_H

#include "base/buffer.h"
#include "engine/core/attempt_slot.h"
#include "plan.h"
#include "task.h"

#include <signal.h>

/* As `arrived_under`: the host is still starting, or has not seen a link. */
#define NODE_ARRIVING INT64_MAX

struct node;

/** One life of a process that runs consumers. It is never freed. */
struct node_worker {
    struct node *node;
    struct process *process;
    struct task *task;
    char instance[UUID_TEXT_LEN + 1]; /* empty without a supervisor */
    struct attempt_slot slot;
    struct host *host; /* NULL until it is ready */
    int files;         /* the release that its host has given to it */
    int reloads;       /* the release that it is reloading, or 0 */
    unsigned moved;    /* marks that the supervisor has announced */
};

struct node {
    const struct plan *plan;
    int nworkers; /* 0: workers[0] runs without a supervisor */
    struct node_worker *workers[PLAN_WORKERS];
    struct process *supervisor;
    struct task *listener; /* receives the database's notifications */
    int disk;              /* the release that a start or a reload reads */
    bool until_idle;
    bool off; /* the service manager does not start it */
    bool runs;
    volatile sig_atomic_t stop; /* the host stops, and is then started again */

    /* The state of the running host. */
    const struct settings *settings;
    char id[UUID_TEXT_LEN + 1];
    int files;
    int64_t since;     /* see struct candidate */
    struct buffer had; /* see release_load */
    bool started;      /* a worker has completed the start */
    bool reloads, accepts;

    /* The deployments that were current when the arrival of its files began and
     * ended. Both are -1 after a reload. */
    int64_t arriving_under, arrived_under;
};

void node_start(struct node *node, const struct plan *plan, int nworkers);

/** Whether every worker runs, and no reload is pending. */
bool node_is_ready(const struct node *node);

/** Asks the host to stop. The service manager then starts it again. */
void node_restart(struct node *node);

/** As `moontide reload`, after the release was copied to the disk. */
void node_reload(struct node *node, int release, bool accept);

/** Switches all files at once, which counts as a start. */
void node_link(struct node *node, int release);

/** Runs a further host as `run --until-idle` does, and waits for its end. */
void node_run_until_idle(const struct plan *plan, int release);

/** The release that the worker runs. 0 while it starts, stands by or stops. */
int node_running_release(const struct node_worker *worker);

/** Starts a process in workers[index]. */
void node_spawn_worker(struct node *node, int index);

#endif
