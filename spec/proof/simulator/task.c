#include "task.h"

#include "base/memory.h"
#include "trace.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/common_interface_defs.h>
#endif

#define STACK_SIZE ((size_t)8 << 20)

struct task {
    ucontext_t context;
    struct task *next;
    struct process *process;
    void (*run)(void *arg);
    void *arg;
    int64_t wakes_at;
    bool waits, signalled, shielded;
};

static struct {
    struct task *tasks; /* those that have not ended */
    struct task *current;
    int64_t now;
    int processes;
    void (*on_end)(void);
} scheduler;

struct process *task_new_process(const char *name, bool mortal)
{
    struct process *process = mem_alloc(sizeof(*process));

    process->id = ++scheduler.processes;
    process->mortal = mortal;
    (void)snprintf(process->name, sizeof(process->name), "%s/%d", name,
                   process->id);
    return process;
}

void task_kill_process(struct process *process)
{
    process->killed = true;
    process->frozen_until = 0;
    for (struct task *task = scheduler.tasks; task != NULL; task = task->next)
        if (task->process == process)
            task->wakes_at = scheduler.now;
}

void task_freeze_process(struct process *process, int64_t us)
{
    if (!process->killed && process->frozen_until < scheduler.now + us)
        process->frozen_until = scheduler.now + us;
}

void task_thaw_instance(const char *instance)
{
    for (struct task *task = scheduler.tasks; task != NULL; task = task->next)
        if (strcmp(task->process->instance, instance) == 0)
            task->process->frozen_until = 0;
}

int64_t task_last_thaw(void)
{
    int64_t last = 0;

    for (struct task *task = scheduler.tasks; task != NULL; task = task->next)
        if (task->process->frozen_until > last)
            last = task->process->frozen_until;
    return last;
}

static int64_t due_at(const struct task *task)
{
    int64_t thaw = task->process->frozen_until;

    return task->wakes_at > thaw ? task->wakes_at : thaw;
}

/* AddressSanitizer must know the running stack, to forget the frames that a Lua
 * error unwinds. */
static void announce_stack(const stack_t *stack)
{
#ifdef __SANITIZE_ADDRESS__
    void *frames;

    __sanitizer_start_switch_fiber(&frames, stack->ss_sp, stack->ss_size);
    __sanitizer_finish_switch_fiber(frames, NULL, NULL);
#else
    (void)stack;
#endif
}

static struct task *choose_next(void)
{
    struct task *next = scheduler.tasks;

    for (struct task *task = next; task != NULL; task = task->next)
        if (due_at(task) < due_at(next))
            next = task;
    if (next == NULL)
        abort();
    if (due_at(next) > scheduler.now)
        scheduler.now = due_at(next);
    announce_stack(&next->context.uc_stack);
    return scheduler.current = next;
}

/* The memory of an ended task stays allocated, because others may still signal
 * it, and a run is short. */
static _Noreturn void end_task(void)
{
    struct task *self = scheduler.current;
    struct task **link = &scheduler.tasks;

    scheduler.on_end();
    self->process->tasks--;
    while (*link != self)
        link = &(*link)->next;
    *link = self->next;
    setcontext(&choose_next()->context);
    abort();
}

static void end_if_killed(void)
{
    if (scheduler.current->process->killed && !scheduler.current->shielded)
        end_task();
}

static void enter(void)
{
    end_if_killed();
    scheduler.current->run(scheduler.current->arg);
    end_task();
}

static void make_context(ucontext_t *context)
{
    void *stack = mmap(NULL, STACK_SIZE, PROT_READ | PROT_WRITE,
                       MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

    if (stack == MAP_FAILED || getcontext(context) != 0)
        trace_fail("cannot create a task");
    context->uc_stack = (stack_t){.ss_sp = stack, .ss_size = STACK_SIZE};
    makecontext(context, enter, 0);
}

struct task *task_spawn(struct process *process, void (*run)(void *arg),
                        void *arg)
{
    struct task *task = mem_alloc(sizeof(*task));

    *task = (struct task){.next = scheduler.tasks,
                          .process = process,
                          .run = run,
                          .arg = arg,
                          .wakes_at = scheduler.now};
    make_context(&task->context);
    process->tasks++;
    return scheduler.tasks = task;
}

void task_schedule(void (*on_end)(void))
{
    scheduler.on_end = on_end;
    setcontext(&choose_next()->context);
    abort();
}

struct task *task_self(void)
{
    return scheduler.current;
}

struct process *task_process(void)
{
    return scheduler.current->process;
}

uintptr_t task_stack_end(void)
{
    return (uintptr_t)scheduler.current->context.uc_stack.ss_sp;
}

int64_t task_now(void)
{
    return scheduler.now;
}

void task_sleep(int64_t us)
{
    struct task *self = scheduler.current;

    end_if_killed();
    /* Time always passes, so a busy loop cannot starve the other tasks. */
    self->wakes_at = scheduler.now + (us > 0 ? us : 0) + 20;
    if (choose_next() != self)
        swapcontext(&self->context, &scheduler.current->context);
    end_if_killed();
}

bool task_wait(int64_t us)
{
    struct task *self = scheduler.current;
    bool signalled;

    self->waits = true;
    task_sleep(self->signalled ? 0 : us);
    signalled = self->signalled;
    self->waits = self->signalled = false;
    return signalled;
}

void task_signal(struct task *task)
{
    if (task == NULL)
        return;
    task->signalled = true;
    if (task->waits)
        task->wakes_at = scheduler.now;
}

void task_shield(bool shielded)
{
    scheduler.current->shielded = shielded;
    end_if_killed();
}
