/* Replaces base/system.c. */
#include "base/system.h"

#include "chance.h"
#include "task.h"

#define WALL_START      (INT64_C(1800000000) * CLOCK_SECOND)
#define MONOTONIC_START (1000 * CLOCK_SECOND)

int64_t system_time(enum system_clock clock)
{
    if (clock == SYSTEM_THREAD_CPU)
        return 0; /* computing takes no virtual time */
    return task_now() + (clock == SYSTEM_WALL ? WALL_START : MONOTONIC_START);
}

void system_sleep(int64_t us)
{
    task_sleep(us);
}

void system_random(void *bytes, size_t size)
{
    chance_fill(bytes, size);
}

bool system_try_random(void *bytes, size_t size)
{
    chance_fill(bytes, size);
    return true;
}

int system_process_id(void)
{
    return task_process()->id;
}

uintptr_t system_stack_end(void)
{
    return task_stack_end();
}
