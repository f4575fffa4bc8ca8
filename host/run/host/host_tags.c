#include "run/host/host_tags.h"

#include "app/tagging.h"
#include "run/host/host_parts.h"

#define POLL_US  CLOCK_SECOND
#define SLICE_US (CLOCK_SECOND / 50) /* consumers run between two slices */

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
    status = tag_index_update(&index, now + SLICE_US, &done, diag);
    tags->pending_after = index.pending_after;
    if (!done) {
        tags->poll_at = 0;
        *worked |= status == STATUS_OK;
    }
    return status;
}
