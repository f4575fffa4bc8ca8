#include "app/deploy/facts/event_search.h"

#include "app/declared_consumer.h"
#include "store/topic/topic_mark.h"

#define WINDOW 2000 /* positions per step of a backward search */

static enum status read_mark(struct event_search *s, struct diag *diag)
{
    return topic_mark_read(&s->app->topics, s->app->db, s->topic, &s->mark,
                           diag);
}

static enum status scan(struct event_search *s, int64_t after, int64_t upto,
                        struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(s->app);
    struct event_range range = {after, upto, s->matches != NULL ? env.batch : 1,
                                env.batch_bytes};
    struct event_page page = {.count = 0};
    enum status status = STATUS_OK;

    while (status == STATUS_OK && s->found == 0 && range.after < upto) {
        status = event_page_read(topics_find(&s->app->topics, s->topic),
                                 s->app->db, &s->filter, &range, &page, diag);
        for (size_t i = 0;
             status == STATUS_OK && s->found == 0 && i < page.count; i++)
            if (s->matches == NULL || s->matches(s->arg, &page.messages[i]))
                s->found = page.messages[i].position;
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
