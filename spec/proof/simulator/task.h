/*
 * Task -- coroutines on one thread, with a virtual clock. A task runs until it
 * sleeps, and the clock then jumps to the next task that is due.
 */
#ifndef SPEC_SIMULATOR_TASK_H
#define SPEC_SIMULATOR_TASK_H

#include "base/clock.h"
#include "base/uuid.h"

#define MILLISECOND (CLOCK_SECOND / 1000)

/** A group of tasks that freeze and die together. It is never freed. */
struct process {
    char name[32];
    int id;
    char instance[UUID_TEXT_LEN + 1]; /* of its host, once that runs */
    bool mortal;                      /* a fault may kill it */
    bool starting;                    /* it does not process messages yet */
    bool erases;                      /* it runs `forget` */
    bool killed;
    int tasks; /* those that have not ended */
    int64_t frozen_until;
    const struct node_worker *worker; /* NULL unless it runs consumers */
};

struct task;

struct process *task_new_process(const char *name, bool mortal);
/** Each task ends when it next wakes, unless it is shielded. */
void task_kill_process(struct process *process);
void task_freeze_process(struct process *process, int64_t us);
void task_thaw_instance(const char *instance);
/** The time at which the last freeze ends. */
int64_t task_last_thaw(void);

struct task *task_spawn(struct process *process, void (*run)(void *arg),
                        void *arg);
/** Runs the tasks until one of them exits the program. `on_end` runs in each
 * task as it ends. */
_Noreturn void task_schedule(void (*on_end)(void));

struct task *task_self(void);
struct process *task_process(void);
uintptr_t task_stack_end(void);
/** Virtual microseconds since the start of the run. */
int64_t task_now(void);

void task_sleep(int64_t us);
/** Sleeps until task_signal, for at most `us`. Returns whether a signal has
 * arrived since the previous call. */
bool task_wait(int64_t us);
void task_signal(struct task *task); /* NULL is allowed */

/** Defers the task's death while it is inside a library that cannot be
 * abandoned. */
void task_shield(bool shielded);

#endif
