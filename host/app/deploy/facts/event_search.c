#include "app/deploy/facts/event_search.h"

#include "app/declared_consumer.h"
#include "store/topic/events/event_stream.h"
#include "store/topic/topic_mark.h"

#define WINDOW 2000 /* positions per step of a backward search */

static enum status read_mark(struct event_search *s, struct diag *diag)
{
    return topic_mark_read(&s->app->topics, s->app->db, s->topic, &s->mark,
                           diag);
}

/* Sets *closed to one flag per event of the page, in `arena`. */
static enum status find_closed(const struct event_search *s,
                               const struct event_page *page,
                               struct arena *arena, bool **closed,
                               struct diag *diag)
{
    struct text *ids = arena_alloc(arena, (page->count + 1) * sizeof(*ids));

    *closed = arena_alloc_zero(arena, (page->count + 1) * sizeof(**closed));
    if (!s->skips_closed || page->count == 0)
        return STATUS_OK;
    for (size_t i = 0; i < page->count; i++)
        ids[i] = page->messages[i].aggregate_id;
    return event_stream_closings(s->app->store, s->app->db,
                                 s->filter.aggregates[0], ids, page->count,
                                 *closed, diag);
}

static enum status search_page(struct event_search *s,
                               const struct event_page *page, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    bool *closed;
    enum status status = find_closed(s, page, &arena, &closed, diag);

    for (size_t i = 0; status == STATUS_OK && s->found == 0 && i < page->count;
         i++) {
        if (s->matches != NULL && !s->matches(s->arg, &page->messages[i]))
            continue;
        s->skipped |= closed[i];
        if (!closed[i])
            s->found = page->messages[i].position;
    }
    arena_free(&arena);
    return status;
}

static enum status scan(struct event_search *s, int64_t after, int64_t upto,
                        struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(s->app);
    struct event_range range = {
        after, upto, s->matches != NULL || s->skips_closed ? env.batch : 1,
        env.batch_bytes};
    struct event_page page = {.count = 0};
    enum status status = STATUS_OK;

    while (status == STATUS_OK && s->found == 0 && range.after < upto) {
        status = event_page_read(topics_find(&s->app->topics, s->topic),
                                 s->app->db, &s->filter, &range, &page, diag);
        if (status == STATUS_OK)
            status = search_page(s, &page, diag);
        range.after = page.through;
    }
    event_page_free(&page);
    return status;
}

enum status event_search_after(struct event_search *s, int64_t after,
                               int64_t span, struct diag *diag)
{
    enum status status = read_mark(s, diag);

    if (status != STATUS_OK)
        return status;
    return scan(s, after,
                s->mark.end - after > span ? after + span : s->mark.end, diag);
}

enum status event_search_latest(struct event_search *s, int64_t span,
                                struct diag *diag)
{
    enum status status = read_mark(s, diag);
    const int64_t first = s->mark.end > span ? s->mark.end - span : 0;

    for (int64_t upto = s->mark.end;
         status == STATUS_OK && s->found == 0 && upto > first; upto -= WINDOW)
        status = scan(s, upto - WINDOW > first ? upto - WINDOW : first, upto,
                      diag);
    return status;
}
