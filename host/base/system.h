/*
 * System -- the operating system's services whose results differ between runs.
 * The simulator replaces system.c (docs/internals/proof.md), so the engine must
 * not use these services in any other way.
 */
#ifndef HOST_BASE_SYSTEM_H
#define HOST_BASE_SYSTEM_H

#include "base/attribute.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum system_clock {
    SYSTEM_WALL,
    SYSTEM_MONOTONIC,
    SYSTEM_THREAD_CPU,
};

/** Microseconds, or 0 if the system lacks the clock. Most code uses
 * base/clock.h instead. */
int64_t system_time(enum system_clock clock);

/** Sleeps for `us` microseconds. A signal ends the sleep early. */
void system_sleep(int64_t us);

/** Fills up to 256 bytes with random numbers that are fit for keys. Early in
 * boot it waits for the kernel, and it aborts if the kernel has none. */
void system_random(void *bytes, size_t size) NONNULL(1);

/** Like system_random, but returns false instead of waiting or aborting. */
bool system_try_random(void *bytes, size_t size) NONNULL(1);

int system_process_id(void);

/** The lowest address of this thread's stack, or 0 if it is unknown. */
uintptr_t system_stack_end(void);

#endif
