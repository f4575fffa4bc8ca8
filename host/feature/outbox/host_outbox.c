#include "feature/outbox/host_outbox.h"

#include "engine/rows/deadline.h"
#include "feature/outbox/route.h"
#include "model/publish/outbox_delay.h"
#include "run/host/host_parts.h"

/* The shortest time between two polls for new delayed messages. */
#define DELAYS_POLL_US (CLOCK_SECOND / 4)

static struct host_consumer *consumer_of(const struct host *host,
                                         const struct publishing_lane *lane)
{
    struct host_consumer *hosted = host->consumers;

    while (strcmp(hosted->declared.declaration->name, lane->route->name) != 0)
        hosted++;
    return hosted;
}

static void log_staging_only(const struct application *app)
{
    const struct publishers *publishers = script_publishers(app->script);

    for (size_t i = 0; i < publishers->count; i++) {
        if (!publishers->items[i].relay)
            continue;
        log_write(&app->log, LOG_INFO, NULL, PUBLISHING_OFF);
        return;
    }
}

enum status host_outbox_open(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    struct publishing *publishing = &host->outbox.publishing;
    enum status status;

    if (host->outbox.open)
        return STATUS_OK;
    status = publishing_open(app, host_wakeup_send, host, publishing, diag);
    if (status == STATUS_OK && publishing->count > 0)
        status = host_wakeup_open(host, diag);
    if (status != STATUS_OK) {
        publishing_close(publishing);
        return status;
    }
    for (size_t i = 0; i < publishing->count; i++) {
        const struct publishing_lane *lane = &publishing->lanes[i];

        if (lane->route != NULL)
            route_attach(consumer_of(host, lane)->declared.route, lane->sender);
    }
    host->outbox.open = true;
    if (publishing->count > 0)
        host_lease_consumers(host);
    if (!app->settings->outbox_relay && app->stand_in == NULL)
        log_staging_only(app);
    return STATUS_OK;
}

static enum status step_relay(struct host *host, struct relay *relay,
                              bool *worked, struct diag *diag)
{
    int64_t before = relay_sent(relay);
    enum status status;

    if (relay_delay(relay) > 0)
        return STATUS_OK;
    status = relay_step(relay, worked, diag);
    host->outbox.sent += relay_sent(relay) - before;
    return status;
}

/* Stores the outcomes of the lane's sends. If that fails, the messages are sent
 * again. */
static void settle_lane(struct host *host, const struct publishing_lane *lane)
{
    struct host_consumer *hosted;
    struct diag ignored;
    bool worked = false;

    if (lane->relay != NULL) {
        (void)!step_relay(host, lane->relay, &worked, &ignored);
        return;
    }
    hosted = consumer_of(host, lane);
    if (route_is_sending(hosted->declared.route))
        (void)!route_step(hosted->declared.route, &hosted->declared.consumer,
                          &hosted->topic->watch.mark, &worked, &ignored);
    route_attach(hosted->declared.route, NULL);
}

void host_outbox_close(struct host *host, int64_t timeout_us)
{
    struct publishing *publishing = &host->outbox.publishing;
    int64_t until = clock_monotonic() + timeout_us;
    struct diag ignored;

    host->outbox.open = false;
    if (publishing->count == 0)
        return;
    for (size_t i = 0; i < publishing->count; i++) {
        sender_stop(publishing->lanes[i].sender, until);
        settle_lane(host, &publishing->lanes[i]);
        (void)!sender_end_wait(publishing->lanes[i].sender, &ignored);
    }
    publishing_close(publishing);
    host_lease_consumers(host);
}

void host_reopen_outbox(struct host *host)
{
    host_outbox_close(host, 0);
}

size_t host_outbox_leases(struct host *host, struct coordinator_consumer *out)
{
    const struct publishing *publishing = &host->outbox.publishing;
    size_t count = 0;

    for (size_t i = 0; i < publishing->count; i++) {
        const struct publishing_lane *lane = &publishing->lanes[i];

        if (lane->relay != NULL)
            out[count++] = (struct coordinator_consumer){
                .type = lane->type,
                .name = lane->name,
                .leases = relay_leases(lane->relay),
            };
    }
    return count;
}

static void wake_relays(struct host *host, bool urgent)
{
    const struct publishing *publishing = &host->outbox.publishing;

    for (size_t i = 0; i < publishing->count; i++)
        if (publishing->lanes[i].relay != NULL)
            relay_wake(publishing->lanes[i].relay, urgent);
}

void host_outbox_wake(struct host *host)
{
    host->outbox.delays_poll_at = 0;
    wake_relays(host, true);
}

/* Stages a batch of the delayed messages that are due. */
static enum status step_delays(struct host *host, bool *worked,
                               struct diag *diag)
{
    struct application *app = host->app;
    struct host_outbox *own = &host->outbox;
    int64_t began = clock_monotonic(), now = 0, first = INT64_MAX;
    enum status status;

    if (!app->outbox.has_delays ||
        (began < own->delays_poll_at &&
         (own->delay_due_at == 0 || began < own->delay_due_at)))
        return STATUS_OK;
    own->delay_due_at = 0;
    status = outbox_delay_first(&app->outbox, &first, diag);
    if (status == STATUS_OK && first != INT64_MAX)
        status = deadline_clock(app->db, &app->clock, &now, diag);
    if (status == STATUS_OK && first <= now)
        status = outbox_delay_release(&app->outbox, now, app->settings->notify,
                                      diag);
    if (backoff_helps(status))
        return status;
    own->delays_poll_at = began + DELAYS_POLL_US;
    if (status != STATUS_OK)
        log_write(&app->log, LOG_ERROR, NULL,
                  "cannot stage delayed messages: %s", diag->message);
    else if (first != INT64_MAX)
        own->delay_due_at = began + (first > now ? first - now : 0);
    *worked |= status == STATUS_OK && first <= now;
    return STATUS_OK;
}

/* Returns a value that changes with new events, which usually make some worker
 * stage messages a moment later. */
static uint64_t activity_of(const struct host *host)
{
    uint64_t activity = (uint64_t)host->app->hlc.last;

    for (size_t i = 0; i < host->ntopics; i++)
        activity += (uint64_t)host->topics[i]->watch.mark.mark;
    return activity;
}

enum status host_outbox_step(struct host *host, bool *worked, struct diag *diag)
{
    const struct publishing *publishing = &host->outbox.publishing;
    enum status status = step_delays(host, worked, diag);
    uint64_t activity = activity_of(host);

    if (activity != host->outbox.activity)
        wake_relays(host, host->app->stand_in != NULL);
    host->outbox.activity = activity;
    for (size_t i = 0; status == STATUS_OK && i < publishing->count; i++)
        if (publishing->lanes[i].relay != NULL)
            status = step_relay(host, publishing->lanes[i].relay, worked, diag);
    return status;
}

int64_t host_outbox_due(const struct host *host, int64_t us)
{
    const struct publishing *publishing = &host->outbox.publishing;
    int64_t left = host->outbox.delay_due_at - clock_monotonic();

    if (host->app->outbox.has_delays && host->outbox.delay_due_at != 0 &&
        left < us)
        us = left > 0 ? left : 0;
    for (size_t i = 0; i < publishing->count; i++) {
        const struct publishing_lane *lane = &publishing->lanes[i];
        int64_t delay = lane->relay != NULL ? relay_delay(lane->relay)
                                            : sender_delay(lane->sender);

        /* A route that is ready waits for events, like any consumer. */
        if (delay < us && (delay > 0 || lane->relay != NULL))
            us = delay;
    }
    return us;
}

bool host_outbox_is_idle(const struct host *host)
{
    const struct publishing *publishing = &host->outbox.publishing;

    for (size_t i = 0; i < publishing->count; i++) {
        const struct publishing_lane *lane = &publishing->lanes[i];

        if (sender_busy(lane->sender))
            return false;
        if (lane->relay != NULL
                ? !relay_is_idle(lane->relay)
                : !consumer_of(host, lane)->stalled &&
                      route_is_sending(consumer_of(host, lane)->declared.route))
            return false;
    }
    return true;
}

enum status host_outbox_report(const struct host *host, struct diag *diag)
{
    const struct publishing *publishing = &host->outbox.publishing;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < publishing->count; i++) {
        status = sender_report(publishing->lanes[i].sender, diag);
        if (status == STATUS_OK && publishing->lanes[i].relay != NULL)
            status = relay_report(publishing->lanes[i].relay, diag);
    }
    return status;
}
