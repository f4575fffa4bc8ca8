/*
 * Node -- a machine whose service manager keeps one host running. The host is a
 * single process, or a supervisor with workers.
 */
#ifndef SPEC_SIMULATOR_NODE_H
#define SPEC_SIMULATOR_NODE_H

#include "engine/core/attempt_slot.h"
#include "plan.h"
#include "task.h"

#include <signal.h>

struct node;

/** One life of a process that runs consumers. It is never freed. */
struct node_worker {
    struct node *node;
    struct process *process;
    struct task *task;
    char instance[UUID_TEXT_LEN + 1]; /* empty without a supervisor */
    struct attempt_slot slot;
    struct host *host; /* NULL until it is ready */
    int release;       /* of the scripts that it runs */
    unsigned moved;    /* marks that the supervisor has announced */
    int64_t ready_at;  /* since when it runs that release */
    int64_t reload_at; /* the earliest retry of a refused reload */
    bool deploys;      /* in a reload; without a supervisor, no slot says so */
};

struct node {
    const struct plan *plan;
    const struct node *all; /* the plan's nodes */
    int nworkers;           /* 0: workers[0] runs without a supervisor */
    struct node_worker *workers[PLAN_WORKERS];
    struct process *supervisor;
    struct task *listener; /* receives the database's notifications */
    int release;           /* of the scripts on its disk */
    int deployed;          /* the release that the host accepted; 0: none yet */
    bool levels;           /* it starts as `run --until-idle` does */
    int fallback;          /* the release to start after a refusal; 0: none */
    bool off;              /* the service manager does not start it */
    bool runs;
    volatile sig_atomic_t stop; /* the host stops, and is then started again */
};

void node_start(struct node *all, int index, const struct plan *plan);

/** Whether every worker runs the release on the node's disk. */
bool node_is_ready(const struct node *node);

/** Asks the host to stop. The service manager then starts it again. */
void node_restart(struct node *node);

/** The version of the declaration that the worker runs for a consumer. NULL if
 * it runs none, or while the worker starts or stops. */
const char *node_declared_version(const struct node_worker *worker,
                                  const char *consumer);

/** Runs the first release for a while beside the plan's nodes, as `run
 * --until-idle` would. */
void node_level(const struct node *all, const struct plan *plan);

/** Starts a process in workers[index]. */
void node_spawn_worker(struct node *node, int index);

#endif
