#include "run/host/host_tasks.h"

#include "base/memory.h"
#include "run/host/host_parts.h"

#define TASK_EACH(t, host, condition)                                          \
    for (const struct host_running *(t) = (host)->tasks.items;                 \
         (t) < (host)->tasks.items + (host)->tasks.count && (condition);       \
         (t)++)

void host_tasks_init(struct host *host)
{
    struct host_tasks *tasks = &host->tasks;

    FEATURE_EACH (f, host->app->settings, true)
        for (size_t i = 0; f->tasks != NULL && f->tasks[i] != NULL; i++) {
            struct host **self = mem_alloc(f->tasks[i]->size);

            *self = host;
            tasks->items = mem_grow(tasks->items, tasks->count + 1,
                                    sizeof(*tasks->items));
            tasks->items[tasks->count++] = (struct host_running){f->tasks[i],
                                                                 self};
        }
}

void host_tasks_free(struct host *host)
{
    host_tasks_close(host, HOST_DISCARDS);
    TASK_EACH (t, host, true)
        mem_free(t->self);
    mem_free(host->tasks.items);
    host->tasks = (struct host_tasks){.count = 0};
}

void *host_tasks_self(const struct host *host, const struct host_task *task)
{
    TASK_EACH (t, host, true)
        if (t->task == task)
            return t->self;
    return NULL;
}

enum status host_tasks_open(struct host *host, bool early, struct diag *diag)
{
    enum status status = STATUS_OK;

    TASK_EACH (t, host, true) {
        if (early && !t->task->opens_early)
            continue;
        if (status == STATUS_OK)
            status = t->task->open(t->self, diag);
        else if (t->task->stage == HOST_EMITS)
            (void)t->task->open(t->self, NULL);
    }
    return status;
}

static enum status step(struct host *host, enum host_stage stage,
                        enum status status, bool *worked, struct diag *diag)
{
    TASK_EACH (t, host, status == STATUS_OK || stage == HOST_EMITS)
        if (t->task->stage == stage)
            status = t->task->step(t->self, status, worked, diag);
    return status;
}

enum status host_tasks_step(struct host *host, bool *worked, struct diag *diag)
{
    enum status status = step(host, HOST_SENDS, STATUS_OK, worked, diag);

    if (status == STATUS_OK)
        status = host_shadow_step(host, worked, diag);
    status = step(host, HOST_WORKS, status, worked, diag);
    if (status == STATUS_OK)
        status = host_tags_step(host, worked, diag);
    return step(host, HOST_EMITS, status, worked, diag);
}

int64_t host_tasks_due(const struct host *host, int64_t us)
{
    TASK_EACH (t, host, true)
        us = t->task->due(t->self, us);
    return us;
}

bool host_tasks_are_idle(const struct host *host)
{
    TASK_EACH (t, host, true)
        if (!t->task->is_idle(t->self))
            return false;
    return host_tables_are_idle(host);
}

bool host_tasks_have_calls(const struct host *host)
{
    TASK_EACH (t, host, true)
        if (t->task->has_calls != NULL && t->task->has_calls(t->self))
            return true;
    return false;
}

enum status host_tasks_report(const struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (int last = 0; last <= 1; last++)
        TASK_EACH (t, host, status == STATUS_OK)
            if ((t->task->stage == HOST_SENDS) == last)
                status = t->task->report(t->self, diag);
    return status;
}

void host_tasks_close(struct host *host, int64_t timeout_us)
{
    for (int last = 0; last <= 1; last++)
        TASK_EACH (t, host, true)
            if ((t->task->stage == HOST_SENDS) == last)
                t->task->close(t->self, timeout_us);
}

void host_tasks_notify(struct host *host, enum host_notice notice)
{
    TASK_EACH (t, host, true)
        if (t->task->notify != NULL)
            t->task->notify(t->self, notice);
}

enum status host_tasks_resume(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    TASK_EACH (t, host, status == STATUS_OK)
        if (t->task->resume != NULL)
            status = t->task->resume(t->self, diag);
    return status;
}

enum status host_tasks_refresh(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    TASK_EACH (t, host, status == STATUS_OK)
        if (t->task->refresh != NULL)
            status = t->task->refresh(t->self, diag);
    return status;
}

enum status host_tasks_stalled(const struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    TASK_EACH (t, host, status == STATUS_OK)
        if (t->task->stalled != NULL)
            status = t->task->stalled(t->self, diag);
    return status;
}
