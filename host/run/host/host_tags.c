#include "run/host/host_tags.h"

#include "app/tagging.h"
#include "run/host/host_parts.h"

#define POLL_US   CLOCK_SECOND
#define REPAIR_US (2 * CLOCK_SECOND)
#define SWEEP_US  (3600 * CLOCK_SECOND)
#define SLICE_US  (CLOCK_SECOND / 50) /* consumers run between two slices */

/* A migration may hold the event table, so a failure only delays the repair. */
static enum status repair(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    struct tag_index index = tagging_rules(app, app->script);
    size_t changed;
    enum status status;

    if (!event_tags_by_trigger(app->db) &&
        !tagging_has_form(app->script, TAG_VALUE) &&
        !tagging_has_form(app->script, TAG_NESTED))
        return STATUS_OK;
    status = tag_rules_change(&index, TAGS_REPAIR, &changed, diag);
    if (status != STATUS_CONFLICT && status != STATUS_PERMANENT)
        return status;
    log_write(&host->app->log, LOG_WARN, NULL,
              "cannot update the rules or the trigger of the tag index yet: %s",
              diag->message);
    return STATUS_OK;
}

/* A sweep takes one slice per poll, so it never keeps the host busy. */
static enum status sweep(struct host_tags *tags, const struct tag_index *index,
                         struct diag *diag)
{
    const int64_t until = clock_monotonic() + SLICE_US;
    enum status status;

    do
        status = event_tags_sweep(index->db, tags->swept, diag);
    while (status == STATUS_OK && *tags->swept != '\0' &&
           clock_monotonic() < until);
    if (status != STATUS_OK || *tags->swept == '\0')
        tags->sweep_at = until + SWEEP_US;
    /* Unused locks are harmless, so a missing grant must not stop the host. */
    return status == STATUS_PERMANENT || status == STATUS_CONFLICT ? STATUS_OK
                                                                   : status;
}

enum status host_tags_step(struct host *host, bool *worked, struct diag *diag)
{
    struct host_tags *tags = &host->tags;
    const int64_t now = clock_monotonic();
    struct tag_index index;
    bool done;
    enum status status;

    if (now < tags->poll_at)
        return STATUS_OK;
    tags->poll_at = now + POLL_US;
    if (!tagging_is_used(host->app->script))
        return STATUS_OK;
    index = tagging_index(host->app, host->app->script);
    index.pending_after = tags->pending_after;
    if (now >= tags->repair_at) {
        tags->repair_at = now + REPAIR_US;
        status = repair(host, diag);
        if (status != STATUS_OK)
            return status;
    }
    status = tag_index_update(&index, now + SLICE_US, &done, diag);
    tags->pending_after = index.pending_after;
    if (!done) {
        tags->poll_at = 0;
        *worked |= status == STATUS_OK;
    } else if (now >= tags->sweep_at) {
        status = sweep(tags, &index, diag);
    }
    return status;
}
