/* The operation that reads a topic backwards. */
#include "app/ops/op_list.h"
#include "app/ops/ops.h"
#include "app/ops/read/op_events.h"
#include "base/sizes.h"
#include "model/outgoing.h"

/* Time limit of one search. Correlation ids, texts and times have no index, so
 * a long search returns early with a cursor. */
#define SEARCH_US (CLOCK_SECOND / 2)

static const struct op_param params[] = {
    {.name = "topic", .doc = "topic to read (default event-store)"},
    {.name = "key", .doc = "only this key"},
    {.name = "type", .repeated = true, .doc = "only events of this type"},
    {.name = "correlation",
     .doc = "only events with this correlation id, or with this id"},
    OP_PARAMS_SEARCH("the key, type or payload", "occurred"),
    {.name = "before",
     .type = OP_INTEGER,
     .min = 1,
     .max = INT64_MAX,
     .fallback = INT64_MAX,
     .doc = "start before this position"},
    OP_PARAM_LIMIT,
    {.name = NULL},
};

static bool correlates(const struct message *message, const char *id)
{
    struct arena scratch = ARENA_EMPTY;
    char own[UUID_TEXT_LEN + 1];
    bool found;

    uuid_format(&message->id, own);
    found = strcmp(own, id) == 0 ||
            text_equal(outgoing_context(message, &scratch).correlation_id,
                       text_of(id));
    arena_free(&scratch);
    return found;
}

static bool matches(const struct search *search, const struct message *m)
{
    const struct text fields[] = {m->key, m->type};
    struct search period = *search;

    period.text = NULL;
    return search_matches(search, m->occurred_at, fields, 2) ||
           (search_matches(&period, m->occurred_at, NULL, 0) &&
            search_in_json(search->text, m->payload));
}

/* Writes the matches of a complete window, and lowers reader->upto. */
static void take(struct op_call *call, struct op_event_reader *reader,
                 const struct event_page *page, int64_t after)
{
    const char *id = op_text(call, "correlation");
    const struct search search = op_search_of(call);

    reader->upto = after <= page->start ? 0 : after;
    for (size_t i = page->count; i-- > 0 && reader->limit > 0;) {
        const struct message *m = &page->messages[i];

        if (!matches(&search, m) || (id != NULL && !correlates(m, id)))
            continue;
        result_add(&call->items, &op_events_event, m);
        if (--reader->limit == 0 && i > 0)
            reader->upto = page->messages[i - 1].position;
    }
}

/* Searches a topic backwards. Topics can only be read forwards, so a window of
 * positions moves back, and its width is adapted until it fits in a page. */
static enum status run_search(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    struct event_page page = {.arena = ARENA_EMPTY};
    struct op_event_reader reader;
    int64_t width = op_integer(call, "limit");
    int64_t deadline = clock_monotonic() + SEARCH_US;
    bool archived = false;
    enum status status = op_events_open(call, app, &reader, diag);

    if (status == STATUS_OK)
        status = op_events_archived(&reader, app, &archived, diag);
    if (status == STATUS_OK)
        status = op_events_refresh(&reader, app, diag);
    if (reader.upto >= op_integer(call, "before"))
        reader.upto = op_integer(call, "before") - 1;
    while (status == STATUS_OK && reader.upto > 0 && reader.limit > 0) {
        const struct event_range range = {
            .after = reader.upto > width ? reader.upto - width : 0,
            .upto = reader.upto,
            .limit = SIZE(SEARCH_PAGE_MESSAGES),
            .byte_limit = reader.page_bytes,
        };

        status = event_page_read(topics_find(&app->topics, reader.topic),
                                 app->db, &reader.filter, &range, &page, diag);
        if (status != STATUS_OK)
            break;
        if (page.through < range.upto && width > 1) {
            width /= 2;
            continue;
        }
        take(call, &reader, &page, range.after);
        if (clock_monotonic() > deadline ||
            call->items.len >= reader.page_bytes)
            break;
        if (page.count < SIZE(SEARCH_PAGE_MESSAGES) / 2 &&
            width < INT64_MAX / 2)
            width *= 2;
    }
    if (status == STATUS_OK)
        status = op_events_archived(&reader, app, &archived, diag);
    op_write(call, &(struct op_event_cursor){reader.upto + 1, reader.upto > 0,
                                             NULL, archived});
    event_page_free(&page);
    return status;
}

static enum status check_search(struct op_call *call, struct diag *diag)
{
    enum status status = op_search_check(call, diag);

    return status == STATUS_OK ? op_events_check(call, diag) : status;
}

const struct op op_event_search[] = {
    {.name = "events.search",
     .doc = "Search a topic, newest messages first",
     .params = params,
     .check = check_search,
     .run = run_search,
     .result = &op_events_result},
    {.name = NULL},
};
