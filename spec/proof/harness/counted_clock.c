/*
 * If TEST_CLOCK names a file of 8 zero bytes, time passes only when the program
 * reads the clock or waits. The file holds the elapsed microseconds, so that
 * child processes share the clock. SQLite follows it; a server cannot.
 */
#include "base/clock.h"
#include "base/system.h"

#include <fcntl.h>
#include <poll.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define READING_US      20
#define WALL_START      (INT64_C(1800000000) * CLOCK_SECOND)
#define MONOTONIC_START (1000 * CLOCK_SECOND)
#define JULIAN_1970_MS  INT64_C(210866760000000)

/* The linker's option --wrap connects these names. */
#define WRAP(name)                                                             \
    __typeof__(name) real_##name __asm__("__real_" #name);                     \
    __typeof__(name) counted_##name __asm__("__wrap_" #name)

WRAP(system_time);
WRAP(system_sleep);
WRAP(ppoll);

static _Atomic int64_t *elapsed;

int64_t counted_system_time(enum system_clock clock)
{
    if (elapsed == NULL)
        return real_system_time(clock);
    return atomic_fetch_add(elapsed, READING_US) +
           (clock == SYSTEM_WALL ? WALL_START : MONOTONIC_START);
}

void counted_system_sleep(int64_t us)
{
    if (elapsed == NULL)
        real_system_sleep(us);
    else if (us > 0)
        *elapsed += us;
}

int counted_ppoll(struct pollfd *fds, nfds_t count,
                  const struct timespec *timeout, const sigset_t *mask)
{
    const int ready = real_ppoll(fds, count, timeout, mask);

    if (elapsed != NULL && ready == 0)
        *elapsed += timeout->tv_sec * CLOCK_SECOND + timeout->tv_nsec / 1000;
    return ready;
}

static int sqlite_time(sqlite3_vfs *vfs, sqlite3_int64 *julian_ms)
{
    (void)vfs;
    *julian_ms = JULIAN_1970_MS + counted_system_time(SYSTEM_WALL) / 1000;
    return SQLITE_OK;
}

__attribute__((constructor)) static void open_clock(void)
{
    const char *path = getenv("TEST_CLOCK");
    int file;

    if (path == NULL)
        return;
    file = open(path, O_RDWR);
    elapsed = mmap(NULL, sizeof(*elapsed), PROT_READ | PROT_WRITE, MAP_SHARED,
                   file, 0);
    if (elapsed == MAP_FAILED) {
        perror(path);
        exit(2);
    }
    close(file);
    sqlite3_vfs_find(NULL)->xCurrentTimeInt64 = sqlite_time;
}
