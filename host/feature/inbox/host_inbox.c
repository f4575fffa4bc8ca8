#include "feature/inbox/host_inbox.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "feature/inbox/inboxes.h"
#include "run/host/host_parts.h"

static enum status add_lane(struct host_inbox *inbox,
                            const struct inbox_declaration *declaration,
                            struct diag *diag)
{
    struct host *host = inbox->host;
    const struct settings *settings = host->app->settings;
    const struct inbox_reader_options options = {
        .env = &inbox->env,
        .inbox = declaration,
        .connectors = &settings->connectors,
        .batch = (size_t)settings->inbox_batch,
        .partitions = settings->partitions,
        .wake = host_wakeup_send,
        .wake_data = host,
    };
    struct host_inbox_lane lane = {.name = declaration->name,
                                   .stored_as = declaration->stored_as,
                                   .topic = declaration->aggregate != NULL
                                                ? TOPIC_EVENT_STORE
                                                : TOPIC_EVENT_CAPTURE};
    enum status status = host_wakeup_open(host, diag);

    if (status == STATUS_OK)
        status = inbox_reader_open(&options, &lane.reader, diag);
    if (status != STATUS_OK)
        return status;
    inbox->lanes = mem_grow(inbox->lanes, inbox->count + 1, sizeof(lane));
    inbox->lanes[inbox->count++] = lane;
    return STATUS_OK;
}

static void close_readers(void *self, int64_t timeout_us)
{
    struct host_inbox *inbox = self;
    size_t count = inbox->count;

    (void)timeout_us;
    for (size_t i = 0; i < count; i++)
        inbox_reader_close(inbox->lanes[i].reader);
    mem_free(inbox->lanes);
    *inbox = (struct host_inbox){.host = inbox->host};
    if (count > 0)
        host_lease_consumers(inbox->host);
}

static enum status open_readers(struct host_inbox *inbox, struct diag *diag)
{
    struct application *app = inbox->host->app;
    const struct inbox_declarations *list = script_inboxes(app->script);
    enum status status = STATUS_OK;

    inbox->open = true;
    inbox->env = inboxes_env(app);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        if (list->items[i].secret == NULL && app->stand_in == NULL)
            status = add_lane(inbox, &list->items[i], diag);
    if (status != STATUS_OK)
        close_readers(inbox, 0);
    else if (inbox->count > 0)
        host_lease_consumers(inbox->host);
    return status;
}

static enum status open_all(void *self, struct diag *diag)
{
    struct host_inbox *inbox = self;
    enum status status = inbox->open ? STATUS_OK : open_readers(inbox, diag);

    host_replies_open(inbox);
    return status;
}

static void notify(void *self, enum host_notice notice)
{
    const struct host_inbox *inbox = self;

    for (size_t i = 0; notice == HOST_LISTS_LEASES && i < inbox->count; i++) {
        const struct coordinator_consumer own = {
            .type = "inbox",
            .name = inbox->lanes[i].stored_as,
            .together = true,
            .leases = inbox_reader_leases(inbox->lanes[i].reader),
        };

        if (own.leases != NULL)
            host_lease_add(inbox->host, &own);
    }
}

static enum status step(void *self, enum status status, bool *worked,
                        struct diag *diag)
{
    struct host_inbox *inbox = self;

    for (size_t i = 0; i < inbox->count; i++)
        inbox_reader_watch(inbox->lanes[i].reader);
    for (size_t i = 0; status == STATUS_OK && i < inbox->count; i++)
        if (inbox_reader_delay(inbox->lanes[i].reader) <= 0)
            status = inbox_reader_step(inbox->lanes[i].reader, worked, diag);
    return status == STATUS_OK ? host_replies_step(inbox, worked, diag)
                               : status;
}

static int64_t due(const void *self, int64_t us)
{
    const struct host_inbox *inbox = self;

    for (size_t i = 0; i < inbox->count; i++) {
        int64_t delay = inbox_reader_delay(inbox->lanes[i].reader);

        if (delay < us)
            us = delay;
    }
    return host_replies_due(inbox, us);
}

static bool is_idle(const void *self)
{
    const struct host_inbox *inbox = self;

    for (size_t i = 0; i < inbox->count; i++)
        if (!inbox_reader_is_idle(inbox->lanes[i].reader))
            return false;
    return host_replies_is_idle(inbox);
}

static enum status report(const void *self, struct diag *diag)
{
    const struct host_inbox *inbox = self;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < inbox->count; i++)
        status = inbox_reader_report(inbox->lanes[i].reader, diag);
    return status;
}

const struct host_task host_inbox_task = {
    .size = sizeof(struct host_inbox),
    .stage = HOST_WORKS,
    .opens_early = true,
    .open = open_all,
    .step = step,
    .due = due,
    .is_idle = is_idle,
    .report = report,
    .close = close_readers,
    .notify = notify,
};

static enum status expire(struct cleanup_batch *b, struct diag *diag)
{
    const struct inbox_env env = inboxes_env(b->app);
    const int64_t count = (int64_t)script_inboxes(b->app->script)->count;

    if (count == 0 || b->settings->inbox_keep_us == 0)
        return STATUS_OK;
    /* The limit exceeds the number of messages that one step can receive, so
     * that message ids expire faster than they arrive. */
    return inbox_expire(&env, b->settings->inbox_keep_us,
                        SIZE(CLEANUP_BATCH) + count * b->settings->inbox_batch,
                        &b->more, diag);
}

const struct cleanup_kind host_inbox_cleanup = {"inbox rows", expire,
                                                CLEANUP_SCRIPTS, 60, false};
