#include "app/deploy/facts/progress.h"

#include "app/deploy/facts/scope.h"
#include "base/sizes.h"
#include "store/topic/topic_mark.h"

bool progress_can_search(const char *source)
{
    return strcmp(source, TOPIC_EVENT_STORE) == 0 ||
           strcmp(source, TOPIC_EVENT_CAPTURE) == 0;
}

enum status progress_read(struct progress *s, const char *consumer_id,
                          struct arena *arena, struct diag *diag)
{
    struct application *app = s->app;
    const int partitions = app->settings->partitions;
    struct checkpoint_lock lock;
    enum status status = STATUS_REFUSED;

    s->checkpoints = (struct checkpoints){
        partitions,
        arena_alloc_zero(arena, (size_t)partitions * sizeof(int64_t))};
    if (*consumer_id != '\0')
        status = checkpoint_read(app->db, consumer_id, s->d->source,
                                 &s->checkpoints, &lock, diag);
    s->subscribed = status == STATUS_OK;
    if (status != STATUS_OK || !progress_can_search(s->d->source))
        return status == STATUS_REFUSED ? STATUS_OK : status;
    status = topic_mark_read(&app->topics, app->db, s->d->source, &s->mark,
                             diag);
    s->mark.mark = high_water_mark_readable(app->db, &s->mark);
    return status;
}

static struct event_set events_of(const struct progress *s,
                                  const struct text *types, size_t count)
{
    const struct aggregate_set named = {types, count, false};

    return (struct event_set){aggregate_set_has(named, DECLARATION_ANY_TYPE)
                                  ? (struct aggregate_set){.except = true}
                                  : named,
                              s->aggregates != NULL
                                  ? *s->aggregates
                                  : scope_declared(s->d, s->d->source)};
}

struct event_filter progress_filter(const struct progress *s,
                                    const struct text *types, size_t count)
{
    return event_set_filter(events_of(s, types, count));
}

enum status progress_find(const struct progress *s, const struct text *types,
                          size_t count, int64_t partition, int64_t after,
                          int64_t upto, int64_t *position, struct diag *diag)
{
    return progress_find_in(s, events_of(s, types, count), partition, after,
                            upto, position, diag);
}

enum status progress_find_in(const struct progress *s, struct event_set events,
                             int64_t partition, int64_t after, int64_t upto,
                             int64_t *position, struct diag *diag)
{
    struct event_filter filter = event_set_filter(events);
    struct event_range range = {after > 0 ? after : 0, upto, 1, 1};
    struct event_page page = {.count = 0};
    enum status status = STATUS_OK;

    *position = upto + 1;
    if (range.after >= upto || event_set_is_empty(events))
        return STATUS_OK;
    if (!progress_can_search(s->d->source)) {
        *position = range.after + 1;
        return STATUS_OK;
    }
    filter.partitions = &partition;
    filter.npartitions = s->own_key || partition == PROGRESS_ALL ? 0 : 1;
    while (status == STATUS_OK && *position > upto && range.after < upto) {
        status = event_page_read(topics_find(&s->app->topics, s->d->source),
                                 s->app->db, &filter, &range, &page, diag);
        for (size_t i = page.count; status == STATUS_OK && i-- > 0;)
            if (event_set_has(events, &page.messages[i]))
                *position = page.messages[i].position;
        range.after = page.through;
        /* Many events of excluded names may follow. */
        if (page.count > 0)
            range = (struct event_range){page.through, upto,
                                         SIZE(SEARCH_PAGE_MESSAGES),
                                         SIZE(LAG_SEARCH_BYTES)};
    }
    event_page_free(&page);
    return status;
}
