#include "feature/inbox/host_inbox.h"

#include "base/memory.h"
#include "feature/inbox/inboxes.h"
#include "run/host/host_parts.h"

#include <stdlib.h>

static enum status add_lane(struct host *host,
                            const struct inbox_declaration *declaration,
                            struct diag *diag)
{
    const struct settings *settings = host->app->settings;
    struct host_inbox *inbox = &host->inbox;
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

enum status host_inbox_open(struct host *host, struct diag *diag)
{
    const struct inbox_declarations *list = script_inboxes(host->app->script);
    enum status status = STATUS_OK;

    if (host->inbox.open)
        return STATUS_OK;
    host->inbox.open = true;
    host->inbox.env = inboxes_env(host->app);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        if (list->items[i].secret == NULL && host->app->stand_in == NULL)
            status = add_lane(host, &list->items[i], diag);
    if (status != STATUS_OK)
        host_inbox_close(host);
    else if (host->inbox.count > 0)
        host_lease_consumers(host);
    return status;
}

void host_inbox_close(struct host *host)
{
    size_t count = host->inbox.count;

    for (size_t i = 0; i < count; i++)
        inbox_reader_close(host->inbox.lanes[i].reader);
    mem_free(host->inbox.lanes);
    host->inbox = (struct host_inbox){.open = false};
    if (count > 0)
        host_lease_consumers(host);
}

size_t host_inbox_leases(struct host *host, struct coordinator_consumer *out)
{
    size_t count = 0;

    for (size_t i = 0; i < host->inbox.count; i++) {
        const struct host_inbox_lane *lane = &host->inbox.lanes[i];
        struct leases *leases = inbox_reader_leases(lane->reader);

        if (leases != NULL)
            out[count++] = (struct coordinator_consumer){
                .type = "inbox",
                .name = lane->name,
                .together = true,
                .leases = leases,
            };
    }
    return count;
}

enum status host_inbox_step(struct host *host, bool *worked, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (!host->inbox.open || script_inboxes(host->app->script)->count == 0)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < host->inbox.count; i++) {
        struct inbox_reader *reader = host->inbox.lanes[i].reader;

        if (inbox_reader_delay(reader) > 0)
            continue;
        status = inbox_reader_step(reader, worked, diag);
    }
    return status;
}

int64_t host_inbox_due(const struct host *host, int64_t us)
{
    for (size_t i = 0; i < host->inbox.count; i++) {
        int64_t delay = inbox_reader_delay(host->inbox.lanes[i].reader);

        if (delay < us)
            us = delay;
    }
    return us;
}

bool host_inbox_is_idle(const struct host *host)
{
    for (size_t i = 0; i < host->inbox.count; i++)
        if (!inbox_reader_is_idle(host->inbox.lanes[i].reader))
            return false;
    return true;
}

enum status host_inbox_report(const struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->inbox.count; i++)
        status = inbox_reader_report(host->inbox.lanes[i].reader, diag);
    return status;
}
