#include "run/supervisor/monitor.h"

#include "base/memory.h"
#include "run/supervisor/notify_systemd.h"
#include "run/supervisor/signals.h"
#include "run/supervisor/worker_watch.h"

#include <poll.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define POLL_MS 100

struct monitor {
    struct monitor_options options;
    struct notify_systemd notify;
    struct attempt_slot *slot;
    int closing; /* an eventfd */
    pthread_t thread;
    struct worker_watch watch;
    int64_t ping_at; /* monotonic */
    bool announced;  /* READY=1 was sent; only the host's thread uses it */
};

/* Whether a handler is running. Its child processes must not be reaped, because
 * the handler may be waiting for them. */
static bool is_in_handler(void *slot, pid_t pid)
{
    (void)pid;
    return attempt_slot_started_at(slot) != 0;
}

/* No supervisor can kill a hung handler here, so the service manager must. */
static void ping_watchdog(struct monitor *monitor)
{
    const struct worker_watch_limits limits = {
        .handler = monitor->options.limit_time_us,
        .silent = INT64_MAX,
        .hung = INT64_MAX,
    };
    int64_t now = clock_monotonic();

    if (worker_watch_poll(&monitor->watch, getpid(), monitor->slot, &limits,
                          now) == LIFE_HANDLER ||
        now < monitor->ping_at)
        return;
    notify_systemd_send(&monitor->notify, "WATCHDOG=1");
    monitor->ping_at = now + monitor->notify.watchdog_us - POLL_MS * 1000;
}

static void *run(void *arg)
{
    struct monitor *monitor = arg;
    struct pollfd fds[] = {
        {.fd = monitor->closing, .events = POLLIN},
        {.fd = monitor->options.hangup_fd, .events = POLLIN}};
    bool has_duties = monitor->slot != NULL || monitor->notify.fd >= 0;
    bool stopping = false;

    while (fds[0].revents == 0) {
        (void)poll(fds, 2, has_duties ? POLL_MS : -1);
        if (signals_take_hangup(fds[1].fd))
            log_write(&monitor->options.log, LOG_WARN, NULL,
                      "SIGHUP is ignored, because a host without workers "
                      "cannot reload; restart it to load new scripts");
        if (!stopping && (*monitor->options.stop || fds[0].revents != 0)) {
            stopping = true;
            notify_systemd_send(&monitor->notify, "STOPPING=1");
        }
        if (monitor->notify.watchdog_us > 0)
            ping_watchdog(monitor);
        if (getpid() == 1)
            signals_reap_orphans(is_in_handler, monitor->slot);
    }
    return NULL;
}

static void destroy(struct monitor *monitor)
{
    if (monitor->closing >= 0)
        close(monitor->closing);
    notify_systemd_close(&monitor->notify);
    mem_free(monitor->slot);
    mem_free(monitor);
}

enum status monitor_open(const struct monitor_options *options,
                         struct monitor **monitor_out, struct diag *diag)
{
    struct monitor *monitor = mem_alloc(sizeof(*monitor));
    sigset_t all, before;
    bool started;

    monitor->options = *options;
    if (notify_systemd_open(&monitor->notify, diag) != STATUS_OK)
        log_write(&options->log, LOG_WARN, NULL,
                  "cannot notify the service manager: %s", diag->message);
    if (monitor->notify.watchdog_us > 0 || getpid() == 1)
        monitor->slot = mem_alloc(ATTEMPT_SLOT_SIZE);
    monitor->closing = eventfd(0, EFD_CLOEXEC);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    started = monitor->closing >= 0 &&
              pthread_create(&monitor->thread, NULL, run, monitor) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (!started) {
        destroy(monitor);
        return diag_set(diag, STATUS_FAILED,
                        "cannot start a thread; check the limits on processes "
                        "and open files");
    }
    *monitor_out = monitor;
    return STATUS_OK;
}

struct attempt_slot *monitor_slot(const struct monitor *monitor)
{
    return monitor->slot;
}

void monitor_ready(struct monitor *monitor, bool ready, size_t consumers)
{
    if (!monitor->announced)
        notify_systemd_ready(&monitor->notify, ready, consumers);
    monitor->announced |= ready;
}

void monitor_close(struct monitor *monitor)
{
    (void)eventfd_write(monitor->closing, 1);
    pthread_join(monitor->thread, NULL);
    destroy(monitor);
}
