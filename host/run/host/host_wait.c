/* Waits for time to pass or for a notification. */
#include "run/host/host_parts.h"

#include <poll.h>
#include <time.h>

bool host_wait(struct host *host, int64_t us)
{
    const struct timespec time = {
        .tv_sec = us / CLOCK_SECOND,
        .tv_nsec = us % CLOCK_SECOND * 1000,
    };
    struct pollfd wakeup = {.fd = host->wakeup, .events = POLLIN};
    bool woken = false;

    if (host->options.wait != NULL)
        woken = host->options.wait(host->options.wait_arg, us);
    else if (host->wake != NULL)
        woken = wake_wait(host->wake, host->wakeup, us);
    else if (us > 0) /* a signal ends it early */
        (void)ppoll(&wakeup, 1, &time, NULL);
    if (woken || us > 0)
        host->carried.trips = 0;
    host->resumes = host_wakeup_take(host) && !woken;
    return host->resumes || woken;
}

bool host_carried_is_current(const struct host *host)
{
    return host->carried.trips != 0 &&
           host->carried.trips == db_round_trips(host->app->db);
}

void host_pause(struct host *host, int64_t us)
{
    int64_t now = clock_monotonic();
    int64_t until = now + us;

    while (now < until && host_wait(host, until - now))
        now = clock_monotonic();
}
