/*
 * A preloaded library that stops a program's clocks. Only costs_clock.py moves
 * them, through the file that COSTS_CLOCK names. Each waiting thread publishes
 * its deadline there, and its wait times out when the clock has reached it.
 */
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE /* it would define poll, ppoll and recv */

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <unistd.h>

#define SECOND INT64_C(1000000000)
#define NEVER  INT64_MAX
#define WAITS  96

struct wait {
    _Atomic int64_t thread; /* 0 if the entry is free */
    _Atomic int64_t deadline;
    _Atomic int64_t port; /* local port of an awaited database connection */
};

static struct {
    _Atomic int64_t now, wall_offset, database_port, waits_begun;
    struct wait waits[WAITS];
} * shared;

static _Thread_local volatile sig_atomic_t clock_moved;

/* The constructors of other libraries may read the clock before this one. */
__attribute__((constructor)) static void map_file(void)
{
    const char *path = getenv("COSTS_CLOCK");
    int file = open(path != NULL ? path : "", O_RDWR | O_CLOEXEC);

    shared = mmap(NULL, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED,
                  file, 0);
    if (shared == MAP_FAILED) {
        perror("COSTS_CLOCK must name the clock's file");
        abort();
    }
    close(file);
}

static int64_t ns_of(const struct timespec *time)
{
    return time->tv_sec >= NEVER / SECOND
               ? NEVER
               : time->tv_sec * SECOND + time->tv_nsec;
}

static struct timespec time_of(int64_t ns)
{
    return (struct timespec){.tv_sec = ns / SECOND, .tv_nsec = ns % SECOND};
}

static int64_t offset_of(clockid_t clock)
{
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE
               ? shared->wall_offset
               : 0;
}

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): libc
int clock_gettime(clockid_t clock, struct timespec *time)
{
    if (shared == NULL)
        map_file();
    *time = time_of(shared->now + offset_of(clock));
    return 0;
}

static struct wait *begin_wait(int64_t deadline, int port)
{
    const int64_t thread = gettid();

    for (struct wait *w = shared->waits; w < shared->waits + WAITS; w++)
        if (atomic_compare_exchange_strong(&w->thread, &(int64_t){0}, thread)) {
            w->deadline = deadline;
            w->port = port;
            shared->waits_begun++;
            return w;
        }
    (void)fputs("too many threads wait; raise WAITS in costs_clock.*\n",
                stderr);
    abort();
}

static void end_wait(struct wait *wait)
{
    wait->port = 0;
    wait->thread = 0;
}

static int port_of(int fd)
{
    struct sockaddr_in end = {0};
    socklen_t size = sizeof(end);

    if (getpeername(fd, (struct sockaddr *)&end, &size) != 0 ||
        end.sin_family != AF_INET ||
        ntohs(end.sin_port) != shared->database_port)
        return 0;
    (void)getsockname(fd, (struct sockaddr *)&end, &size);
    return ntohs(end.sin_port);
}

static void note_move(int number)
{
    (void)number;
    clock_moved = 1;
}

/* SIGURG reports a move of the clock. It must interrupt only ppoll. */
static sigset_t mask_for_wait(const sigset_t *given)
{
    sigset_t urgent, mask;

    sigemptyset(&urgent);
    sigaddset(&urgent, SIGURG);
    pthread_sigmask(SIG_BLOCK, &urgent, &mask);
    sigaction(SIGURG, &(struct sigaction){.sa_handler = note_move}, NULL);
    if (given != NULL)
        mask = *given;
    sigdelset(&mask, SIGURG);
    return mask;
}

int ppoll(struct pollfd *fds, nfds_t count, const struct timespec *timeout,
          const sigset_t *given)
{
    __typeof__(ppoll) *next = (__typeof__(next))dlsym(RTLD_NEXT, "ppoll");
    const int64_t now = shared->now, ns = timeout ? ns_of(timeout) : NEVER;
    int ready = next(fds, count, &(struct timespec){0}, given), port = 0;
    struct wait *wait;
    sigset_t mask;

    if (ready != 0 || ns == 0)
        return ready;
    for (nfds_t i = 0; fds != NULL && i < count && port == 0; i++)
        port = port_of(fds[i].fd);
    mask = mask_for_wait(given);
    wait = begin_wait(ns > NEVER - now ? NEVER : now + ns, port);
    do {
        clock_moved = 0;
        ready = shared->now < wait->deadline ? next(fds, count, NULL, &mask)
                                             : 0;
    } while (ready < 0 && clock_moved);
    end_wait(wait);
    return ready;
}

int poll(struct pollfd *fds, nfds_t count, int ms)
{
    const struct timespec timeout = time_of(ms * (SECOND / 1000));

    return ppoll(fds, count, ms < 0 ? NULL : &timeout, NULL);
}

int nanosleep(const struct timespec *time, struct timespec *remaining)
{
    if (remaining != NULL)
        *remaining = *time;
    return ppoll(NULL, 0, time, NULL);
}

ssize_t recv(int fd, void *buffer, size_t size, int flags)
{
    if ((flags & MSG_DONTWAIT) == 0 && (fcntl(fd, F_GETFL) & O_NONBLOCK) == 0)
        (void)poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, -1);
    return recvfrom(fd, buffer, size, flags, NULL, NULL);
}

struct alarm {
    pthread_cond_t *condition;
    pthread_mutex_t *mutex;
    struct timespec timeout;
    struct pollfd cancel;
};

static void *ring(void *arg)
{
    struct alarm *alarm = arg;

    if (ppoll(&alarm->cancel, 1, &alarm->timeout, NULL) <= 0) {
        pthread_mutex_lock(alarm->mutex);
        pthread_cond_broadcast(alarm->condition);
        pthread_mutex_unlock(alarm->mutex);
    }
    return NULL;
}

/* A signal cannot end this wait, so another thread awaits the deadline. */
int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           clockid_t clock, const struct timespec *until)
{
    const int64_t deadline = ns_of(until) - offset_of(clock);
    struct alarm alarm = {.condition = condition,
                          .mutex = mutex,
                          .timeout = time_of(deadline - shared->now)};
    pthread_t thread;

    if (deadline == NEVER)
        return pthread_cond_wait(condition, mutex);
    if (deadline <= shared->now)
        return ETIMEDOUT;
    alarm.cancel = (struct pollfd){.fd = eventfd(0, EFD_CLOEXEC),
                                   .events = POLLIN};
    if (alarm.cancel.fd < 0 || pthread_create(&thread, NULL, ring, &alarm) != 0)
        abort();
    pthread_cond_wait(condition, mutex);
    eventfd_write(alarm.cancel.fd, 1);
    pthread_mutex_unlock(mutex);
    pthread_join(thread, NULL);
    pthread_mutex_lock(mutex);
    close(alarm.cancel.fd);
    return deadline <= shared->now ? ETIMEDOUT : 0;
}

/* A condition hides its clock, but only a wall time exceeds the offset. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           const struct timespec *until)
{
    return pthread_cond_clockwait(
        condition, mutex,
        ns_of(until) > shared->wall_offset ? CLOCK_REALTIME : CLOCK_MONOTONIC,
        until);
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
