/*
 * Fixed clock -- a preloaded library that makes time and random numbers
 * independent of the machine, for the first tier of scripts/test.
 *
 * The processes of a job share one clock, in the file that SPEC_CLOCK names.
 * It advances a little when a process starts or a main thread reads it, and by
 * the length of a main thread's wait that times out. Computing takes no time,
 * so batch sizes, time limits, leases and retries come out the same on a busy
 * machine.
 */
#undef _FORTIFY_SOURCE /* it would define poll and ppoll */

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define SECOND    INT64_C(1000000000)
#define TICK      10000
#define START     (SECOND / 100)                 /* of a process */
#define WALL_BASE (INT64_C(1797336000) * SECOND) /* 2026-12-15T12:00:00Z */
#define BOOT_BASE (INT64_C(100000) * SECOND)

/* Declares `next` as the C library's function of that name. */
#define NEXT(name)                                                             \
    __typeof__(name) *next;                                                    \
    *(void **)&next = dlsym(RTLD_NEXT, #name)

/* scripts/test.d/lane.py writes the first values. */
struct shared {
    _Atomic int64_t elapsed_ns;
    _Atomic uint64_t random;
};

static struct shared *shared(void)
{
    static struct shared *mapped;

    if (mapped == NULL) {
        const char *path = getenv("SPEC_CLOCK");
        int file = open(path != NULL ? path : "", O_RDWR | O_CLOEXEC);

        mapped = mmap(NULL, sizeof(*mapped), PROT_READ | PROT_WRITE, MAP_SHARED,
                      file, 0);
        if (mapped == MAP_FAILED) {
            perror("SPEC_CLOCK must name the clock's file");
            abort();
        }
        close(file);
    }
    return mapped;
}

/* Other threads run beside the work, so their waits measure the machine. */
static _Thread_local bool moves_clock;

static int64_t advance(int64_t ns)
{
    return atomic_fetch_add(&shared()->elapsed_ns, moves_clock ? ns : 0);
}

__attribute__((constructor)) static void start(void)
{
    moves_clock = true;
    advance(START);
}

static int64_t ns_of(const struct timespec *time)
{
    return time->tv_sec * SECOND + time->tv_nsec;
}

static struct timespec time_of(int64_t ns)
{
    return (struct timespec){.tv_sec = ns / SECOND, .tv_nsec = ns % SECOND};
}

static int64_t now(clockid_t clock)
{
    bool wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;

    return (wall ? WALL_BASE : BOOT_BASE) + advance(TICK);
}

int clock_gettime(clockid_t clock_id, struct timespec *tp)
{
    *tp = time_of(now(clock_id));
    return 0;
}

int gettimeofday(struct timeval *restrict tv, void *restrict tz)
{
    int64_t ns = now(CLOCK_REALTIME);

    (void)tz;
    tv->tv_sec = ns / SECOND;
    tv->tv_usec = ns % SECOND / 1000;
    return 0;
}

time_t time(time_t *timer)
{
    time_t seconds = now(CLOCK_REALTIME) / SECOND;

    if (timer != NULL)
        *timer = seconds;
    return seconds;
}

int ppoll(struct pollfd *fds, nfds_t nfds, const struct timespec *timeout,
          const sigset_t *ss)
{
    NEXT(ppoll);
    int ready = next(fds, nfds, timeout, ss);

    if (ready == 0 && timeout != NULL)
        advance(ns_of(timeout));
    return ready;
}

int poll(struct pollfd *fds, nfds_t nfds, int timeout)
{
    NEXT(poll);
    int ready = next(fds, nfds, timeout);

    if (ready == 0)
        advance(timeout * (SECOND / 1000));
    return ready;
}

int nanosleep(const struct timespec *requested_time, struct timespec *remaining)
{
    NEXT(nanosleep);

    advance(ns_of(requested_time));
    return next(requested_time, remaining);
}

int pthread_cond_clockwait(pthread_cond_t *restrict cond,
                           pthread_mutex_t *restrict mutex, clockid_t clock_id,
                           const struct timespec *restrict abstime)
{
    NEXT(pthread_cond_clockwait);
    int64_t left = ns_of(abstime) - now(clock_id);
    struct timespec until;
    int result;

    if (left < 0)
        left = 0;
    syscall(SYS_clock_gettime, clock_id, &until);
    until = time_of(ns_of(&until) + left);
    result = next(cond, mutex, clock_id, &until);
    if (result == ETIMEDOUT)
        advance(left);
    return result;
}

/* Only supervisors and HTTP servers call it. Their processes run side by side.
 */
int epoll_wait(int epfd, struct epoll_event *events, int maxevents, int timeout)
{
    (void)epfd, (void)events, (void)maxevents, (void)timeout;
    (void)fputs("a spec that starts a supervisor needs the tag #wide\n",
                stderr);
    _exit(EXIT_FAILURE);
}

int epoll_pwait(int epfd, struct epoll_event *events, int maxevents,
                int timeout, const sigset_t *ss)
{
    (void)ss;
    return epoll_wait(epfd, events, maxevents, timeout);
}

/* Each byte is a hash of its number in the job's sequence. */
ssize_t getrandom(void *buffer, size_t length, unsigned flags)
{
    uint64_t first = atomic_fetch_add(&shared()->random, length);

    (void)flags;
    for (size_t i = 0; i < length; i++) {
        uint64_t hash = first + i;

        for (int round = 0; round < 4; round++)
            hash = (hash ^ hash >> 31) * UINT64_C(0x9e3779b97f4a7c15);
        ((unsigned char *)buffer)[i] = (unsigned char)(hash >> 56);
    }
    return (ssize_t)length;
}
