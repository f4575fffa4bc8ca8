#include "front/cli/dev/dev_trace.h"

#include "front/kit/trace_text.h"
#include "store/topic/event_page.h"
#include "store/topic/topic_mark.h"

#define PAGE_BYTES ((size_t)4 << 20)

static struct connector_result publish(void *self, const char *publisher,
                                       const struct cloudevent *event,
                                       struct arena *arena)
{
    struct dev_screen *screen = self;
    struct buffer text = BUFFER_EMPTY, line = BUFFER_EMPTY;
    const struct uuid none = {{0}};
    const struct uuid own = uuid_v5(&none, event->id);
    struct uuid cause;

    buffer_printf(&text, "published " TEXT_FORMAT " to %s ",
                  TEXT_ARGS(event->type), publisher);
    trace_text_value(screen->secrets, event->payload, &text);
    trace_clean(screen->secrets, buffer_text(&text), &line);
    if (!uuid_parse(event->causation_id, &cause) ||
        !trace_book_put(
            &screen->book, &cause,
            (struct trace_line){.text = line.data,
                                .key = arena_string(arena, event->id)}))
        (void)trace_book_begin(&screen->book, &own, line.data, false);
    buffer_free(&line);
    buffer_free(&text);
    return (struct connector_result){.outcome = CONNECTOR_SENT};
}

void dev_trace_init(struct dev_trace *trace, struct dev_screen *screen)
{
    *trace = (struct dev_trace){
        .publisher = {.send = publish, .self = screen, .immediate = true},
        .screen = screen,
    };
    trace_init(&trace->handlers, &screen->book, false);
}

static enum status show_range(struct dev_trace *trace, struct db *db,
                              struct topic *topic,
                              const struct event_range *range,
                              struct diag *diag)
{
    const struct event_filter all = {.ntypes = 0};
    struct event_page page = {.count = 0};
    int64_t omitted = 0;
    enum status status = event_page_read(topic, db, &all, range, &page, diag);

    if (status == STATUS_OK && page.through < range->upto)
        status = event_page_count(topic, db, &all, page.through, range->upto,
                                  INT32_MAX, &omitted, diag);
    for (size_t i = 0; status == STATUS_OK && i < page.count; i++)
        omitted += !trace_event(&trace->handlers, trace->screen->secrets,
                                topic_name(topic), &page.messages[i]);
    trace->screen->omitted += omitted;
    event_page_free(&page);
    return status;
}

enum status dev_trace_follow(struct dev_trace *trace, struct application *app,
                             bool skips, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < app->topics.count; i++) {
        struct topic *topic = app->topics.list[i];
        struct event_range range = {trace->after[i], 0, DEV_SCREEN_BLOCKS,
                                    PAGE_BYTES};

        status = topic_mark_poll(&app->topics, app->db, topic_name(topic),
                                 &range.upto, diag);
        if (status == STATUS_OK && !skips && range.upto > range.after)
            status = show_range(trace, app->db, topic, &range, diag);
        if (status == STATUS_OK)
            trace->after[i] = range.upto;
    }
    return status;
}
