#include "feature/outbox/host_outbox.h"

#include "engine/rows/deadline.h"
#include "feature/outbox/publishing.h"
#include "feature/outbox/route.h"
#include "model/publish/outbox_delay.h"
#include "run/host/host_parts.h"

/* The shortest time between two polls for new delayed messages. */
#define DELAYS_POLL_US (CLOCK_SECOND / 4)

struct host_outbox {
    struct host *host;
    struct publishing publishing;
    bool open;
    uint64_t activity; /* changes when messages may have been staged */
    /* Monotonic time of the next poll for delayed messages, and the time at
     * which the first delayed message is due (0 if there is none). */
    int64_t delays_poll_at, delay_due_at;
};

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

static enum status open_lanes(void *self, struct diag *diag)
{
    struct host_outbox *own = self;
    struct host *host = own->host;
    struct application *app = host->app;
    struct publishing *publishing = &own->publishing;
    enum status status;

    if (own->open)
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
    own->open = true;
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
    host->before.sent += relay_sent(relay) - before;
    return status;
}

/* Stores the outcomes of the lane's sends. If that fails, the messages are sent
 * again. */
static void store_lane_outcomes(struct host *host,
                                const struct publishing_lane *lane)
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

/* Waits for the sends in progress, interrupts the rest, and stores the outcomes
 * if it can. */
static void close_lanes(void *self, int64_t timeout_us)
{
    struct host_outbox *own = self;
    struct publishing *publishing = &own->publishing;
    int64_t until = clock_monotonic() + timeout_us;
    struct diag ignored;

    own->open = false;
    if (publishing->count == 0)
        return;
    for (size_t i = 0; timeout_us != HOST_DISCARDS && i < publishing->count;
         i++) {
        sender_stop(publishing->lanes[i].sender, until);
        store_lane_outcomes(own->host, &publishing->lanes[i]);
        (void)!sender_end_wait(publishing->lanes[i].sender, &ignored);
    }
    publishing_close(publishing);
    host_lease_consumers(own->host);
}

void host_outbox_reopen(struct host *host)
{
    close_lanes(host_tasks_self(host, &host_outbox_task), 0);
}

static void wake_relays(const struct publishing *publishing, bool urgent)
{
    for (size_t i = 0; i < publishing->count; i++)
        if (publishing->lanes[i].relay != NULL)
            relay_wake(publishing->lanes[i].relay, urgent);
}

static void notify(void *self, enum host_notice notice)
{
    struct host_outbox *own = self;

    if (notice == HOST_WAKES) {
        own->delays_poll_at = 0;
        wake_relays(&own->publishing, true);
    }
    for (size_t i = 0; notice == HOST_LISTS_LEASES && i < own->publishing.count;
         i++) {
        const struct publishing_lane *lane = &own->publishing.lanes[i];

        if (lane->relay != NULL)
            host_lease_add(own->host, &(struct coordinator_consumer){
                                          .type = lane->type,
                                          .name = lane->name,
                                          .leases = relay_leases(lane->relay)});
    }
}

/* Stages a batch of the delayed messages that are due. */
static enum status step_delays(struct host_outbox *own, bool *worked,
                               struct diag *diag)
{
    struct application *app = own->host->app;
    int64_t began = clock_monotonic(), now = 0, first = INT64_MAX;
    enum status status;

    if (script_publishers(app->script)->count == 0 ||
        (began < own->delays_poll_at &&
         (own->delay_due_at == 0 || began < own->delay_due_at)) ||
        host_hurry_yields(own->host))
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

static void notice_activity(struct host_outbox *own)
{
    const uint64_t activity = activity_of(own->host);

    if (activity != own->activity)
        wake_relays(&own->publishing, own->host->app->stand_in != NULL);
    own->activity = activity;
}

static bool is_staged(const struct publishing_lane *lane, uint64_t routes)
{
    return lane->relay != NULL &&
           (routes & outbox_route_bit(text_of(lane->name))) != 0;
}

/* The relays that are known to have messages precede all polls. */
static enum status step(void *self, enum status status, bool *worked,
                        struct diag *diag)
{
    struct host_outbox *own = self;
    struct host *host = own->host;
    const struct publishing_lane *lanes = own->publishing.lanes;
    const size_t count = own->publishing.count;
    const uint64_t routes = host->env.live ? host->app->outbox.staged_routes
                                           : 0;

    host->app->outbox.staged_routes = 0;
    for (size_t i = 0; i < count; i++) {
        sender_watch(lanes[i].sender);
        if (lanes[i].relay != NULL)
            relay_hold(lanes[i].relay, host->hold.calls);
    }
    notice_activity(own);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        if (!is_staged(&lanes[i], routes))
            continue;
        relay_expect(lanes[i].relay);
        status = step_relay(host, lanes[i].relay, worked, diag);
    }
    if (status == STATUS_OK)
        status = step_delays(own, worked, diag);
    notice_activity(own);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (lanes[i].relay != NULL && !is_staged(&lanes[i], routes) &&
            relay_delay(lanes[i].relay) <= 0 && !host_hurry_yields(host))
            status = step_relay(host, lanes[i].relay, worked, diag);
    return status;
}

static int64_t due(const void *self, int64_t us)
{
    const struct host_outbox *own = self;
    const struct publishing *publishing = &own->publishing;
    int64_t left = own->delay_due_at - clock_monotonic();

    if (own->delay_due_at != 0 && left < us)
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

static bool is_idle(const void *self)
{
    const struct host_outbox *own = self;
    const struct host *host = own->host;
    const struct publishing *publishing = &own->publishing;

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

static bool has_calls(const void *self)
{
    const struct publishing *publishing = &((const struct host_outbox *)self)
                                               ->publishing;

    for (size_t i = 0; i < publishing->count; i++)
        if (publishing->lanes[i].relay != NULL &&
            relay_is_sending(publishing->lanes[i].relay))
            return true;
    return false;
}

static enum status report(const void *self, struct diag *diag)
{
    const struct host_outbox *own = self;
    const struct publishing *publishing = &own->publishing;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < publishing->count; i++) {
        status = sender_report(publishing->lanes[i].sender, diag);
        if (status == STATUS_OK && publishing->lanes[i].relay != NULL)
            status = relay_report(publishing->lanes[i].relay, diag);
    }
    return status;
}

static enum status refresh(void *self, struct diag *diag)
{
    struct host_outbox *own = self;

    return publishing_refresh(&own->publishing, own->host->app, diag);
}

const struct host_task host_outbox_task = {
    .size = sizeof(struct host_outbox),
    .stage = HOST_SENDS,
    .opens_early = true,
    .open = open_lanes,
    .step = step,
    .due = due,
    .is_idle = is_idle,
    .report = report,
    .close = close_lanes,
    .notify = notify,
    .refresh = refresh,
    .has_calls = has_calls,
};

/* A relay deletes between two of its batches, and reports its own errors. */
static enum status prune(struct cleanup_batch *b, struct diag *diag)
{
    const struct host_outbox *own = host_tasks_self(b->cleanup->host,
                                                    &host_outbox_task);

    (void)diag;
    for (size_t i = 0; i < own->publishing.count; i++)
        if (own->publishing.lanes[i].relay != NULL)
            relay_prune_soon(own->publishing.lanes[i].relay);
    return STATUS_OK;
}

const struct cleanup_kind host_outbox_cleanup = {"sent messages", prune,
                                                 CLEANUP_SCRIPTS, 10, false};
