#include "run/host/host_hurry.h"

#include "run/host/host_parts.h"

static bool has_new_messages(const struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_topic *topic = host->consumers[i].topic;

        if (topic->announced || topic->watch.mark.mark > topic->served)
            return true;
    }
    return false;
}

/* A poll that a reload or a reconnect has requested is not periodic. */
static bool is_poll_requested(const struct host *host)
{
    const struct coordinator *coordinator = &host->lease.coordinator;

    return coordinator->poll_at == 0 || coordinator_is_outdated(coordinator);
}

void host_hurry_begin(struct host *host)
{
    const bool allowed = host->env.live && host->options.supervised &&
                         host->idle && !host->hurry.active &&
                         !is_poll_requested(host);

    host->hurry = (struct host_hurry){
        .allowed = allowed, .active = allowed && has_new_messages(host)};
}

bool host_hurry_yields(struct host *host)
{
    if (!host->hurry.allowed || host->hurry.active)
        return false;
    if (host_wait(host, 0)) {
        host->hurry.woken = true;
        host->poll_at = 0;
    }
    return has_new_messages(host);
}

bool host_hurry_now(struct host *host)
{
    if (host_hurry_yields(host))
        host->hurry.active = true;
    return host->hurry.active;
}
