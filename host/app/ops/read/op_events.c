#include "app/ops/read/op_events.h"

#include "app/archived_reads.h"
#include "app/ops/read/event_cursor.h"
#include "app/ops/read/op_read_models.h"
#include "app/ops/read/op_tags.h"
#include "app/table_sources.h"
#include "base/sizes.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/models/read_model_switch.h"
#include "store/topic/topic_mark.h"

const char *const op_events_starts[] = {"beginning", "end", NULL};

static const struct op_param params[] = {
    OP_EVENTS_PARAMS,
    {.name = "tag",
     .argument = "NAME=VALUE",
     .repeated = true,
     .doc = "only events with this tag, as NAME=VALUE"},
    {.name = "limit",
     .type = OP_INTEGER,
     .argument = "N",
     .min = 1,
     .max = INT64_MAX,
     .fallback = 100,
     .doc = "at most N events"},
    {.name = NULL},
};

void op_events_one_line(struct buffer *out, size_t start)
{
    for (size_t i = start; i < out->len; i++)
        if (out->data[i] == '\n' || out->data[i] == '\r')
            out->data[i] = ' ';
}

static void event_members(struct result *r, const void *value)
{
    const struct message *m = value;
    const bool streamed = m->aggregate_id.data != NULL ||
                          m->aggregate_type.data != NULL;
    size_t start;

    result_integer(r, "position", m->position);
    result_id(r, "id", &m->id);
    result_text(r, "type", m->type);
    result_integer(r, "revision", m->revision);
    result_text(r, "key|null", m->key);
    result_integer(r, "partition", m->partition);
    /* A source's row may have only one of the two; the other is then null. */
    result_text(r, streamed ? "aggregate_type" : "aggregate_type?",
                m->aggregate_type);
    result_text(r, streamed ? "aggregate_id" : "aggregate_id?",
                m->aggregate_id);
    result_integer_if(r, "sequence?", streamed, m->sequence);
    start = r->out->len;
    result_json(r, "payload", m->payload);
    result_json(r, "metadata", m->metadata);
    op_events_one_line(r->out, start);
    result_time(r, "occurred_at", m->occurred_at);
    result_text(r, "error?", m->flaw);
}

const struct result_type op_events_event = {.name = "Event",
                                            .size = sizeof(struct message),
                                            .members = event_members,
                                            .own_line = true};

static void page_members(struct result *r, const void *value)
{
    const struct op_event_cursor *cursor = value;

    op_items(r, "events", &op_events_event);
    result_integer(r, "next", cursor->next);
    result_bool(r, "more", cursor->more);
    result_string(r, "cursor?", cursor->text);
    if (result_if(r, cursor->archived))
        result_bool(r, "archived?", true);
}

const struct result_type op_events_result = RESULT(
    "EventPage", struct op_event_cursor, page_members);

static bool is_among(struct text text, const struct text *texts, size_t count)
{
    for (size_t i = 0; text.data != NULL && i < count; i++)
        if (text_equal(texts[i], text))
            return true;
    return count == 0;
}

bool op_events_match(const struct event_filter *filter,
                     const struct message *message)
{
    if (filter->key.data != NULL &&
        (message->key.data == NULL || !text_equal(filter->key, message->key)))
        return false;
    return is_among(message->type, filter->types, filter->ntypes) &&
           is_among(message->aggregate_type, filter->aggregates,
                    filter->naggregates);
}

static const char *topic_of(const struct op_call *call)
{
    const char *topic = op_text(call, "topic");

    return topic != NULL ? topic : TOPIC_EVENT_STORE;
}

enum status op_events_check(struct op_call *call, struct diag *diag)
{
    const char *topic = topic_of(call);
    bool store = strcmp(topic, TOPIC_EVENT_STORE) == 0;

    if (!store && strcmp(topic, TOPIC_EVENT_CAPTURE) != 0 &&
        read_model_topic_projection(topic) == NULL &&
        topic_table_source(topic) == NULL)
        return diag_set(diag, STATUS_USAGE,
                        "there is no topic '%.200s' to read; known: %s, "
                        "%s, " TOPIC_READ_MODEL "PROJECTION and " TOPIC_TABLE
                        "SOURCE",
                        topic, TOPIC_EVENT_STORE, TOPIC_EVENT_CAPTURE);
    if (op_text(call, "start") != NULL && op_text(call, "after") != NULL)
        return diag_set(diag, STATUS_USAGE,
                        "--start and --after cannot be combined");
    if (!store && op_text(call, "aggregate_type") != NULL)
        return diag_set(
            diag, STATUS_USAGE,
            "--aggregate-type applies only to the topic " TOPIC_EVENT_STORE);
    if (op_text(call, "aggregate") == NULL)
        return STATUS_OK;
    if (!store && topic_table_source(topic) == NULL)
        return diag_set(diag, STATUS_USAGE,
                        "the topic %.200s has no aggregates; use --key", topic);
    if (op_text(call, "key") != NULL)
        return diag_set(diag, STATUS_USAGE,
                        "--aggregate and --key cannot be combined: the key of "
                        "an event is its aggregate id");
    return STATUS_OK;
}

/* Refuses a read model topic that is switched off, because it has no
 * messages. */
static enum status check_topic(struct application *app, const char *topic,
                               struct diag *diag)
{
    const char *projection = read_model_topic_projection(topic);
    struct arena arena = ARENA_EMPTY;
    struct read_model_switch state = {.on = true};
    enum status status = STATUS_OK;

    if (topic_table_source(topic) != NULL)
        return table_sources_require(app, topic, diag);
    if (projection != NULL)
        status = read_model_switch_read(app->db, projection, &arena, &state,
                                        diag);
    arena_free(&arena);
    if (status != STATUS_OK || state.on)
        return status;
    return diag_set(diag, STATUS_USAGE,
                    "the topic '%s' is not on: it is switched on by the first "
                    "consumer with that source, or by topic = true in the "
                    "projection, when a host runs it",
                    topic);
}

/* The topic of a renamed projection keeps its positions, so a reader that uses
 * the former name can continue. */
static const char *current_topic(struct op_call *call,
                                 const struct application *app)
{
    const char *topic = topic_of(call);
    const char *projection = read_model_topic_projection(topic);
    struct buffer name = BUFFER_EMPTY;

    if (projection == NULL || app->script == NULL)
        return topic;
    buffer_printf(&name, TOPIC_READ_MODEL "%s",
                  op_read_current_name(app->script, projection));
    topic = arena_string(&call->arena, buffer_text(&name));
    buffer_free(&name);
    return topic;
}

enum status op_events_open(struct op_call *call, struct application *app,
                           struct op_event_reader *reader, struct diag *diag)
{
    struct text *types = arena_alloc(&call->arena,
                                     (call->nargs + 1) * sizeof(*types));
    const char *key = op_text(call, "key");
    const char *type, *start = op_text(call, "start");
    enum status status;

    *reader = (struct op_event_reader){
        .topic = current_topic(call, app),
        .page_bytes = SIZE(EVENTS_PAGE_BYTES),
        .filter.types = types,
        .filter.key = text_of(key != NULL ? key : op_text(call, "aggregate")),
        .after = op_integer(call, "after"),
        .limit = op_integer(call, "limit"),
    };
    while ((type = op_text_at(call, "type", reader->filter.ntypes)) != NULL)
        types[reader->filter.ntypes++] = text_of(type);
    if (op_text(call, "aggregate_type") != NULL) {
        struct text *aggregate = arena_alloc(&call->arena, sizeof(*aggregate));

        *aggregate = text_of(op_text(call, "aggregate_type"));
        reader->filter.aggregates = aggregate;
        reader->filter.naggregates = 1;
    }
    status = check_topic(app, reader->topic, diag);
    if (status == STATUS_OK)
        status = event_cursor_check(app, reader->topic, op_text(call, "after"),
                                    diag);
    if (status == STATUS_OK && op_param_find(call->op, "tag") != NULL)
        status = op_tags_open(call, app, reader, diag);
    if (status != STATUS_OK || start == NULL || strcmp(start, "end") != 0)
        return status;
    status = op_events_refresh(reader, app, diag);
    reader->after = reader->upto;
    return status;
}

enum status op_events_recheck(const struct op_event_reader *reader,
                              struct application *app, struct diag *diag)
{
    return read_model_topic_projection(reader->topic) != NULL
               ? check_topic(app, reader->topic, diag)
               : STATUS_OK;
}

enum status op_events_refresh(struct op_event_reader *reader,
                              struct application *app, struct diag *diag)
{
    return topic_mark_poll(&app->topics, app->db, reader->topic, &reader->upto,
                           diag);
}

enum status op_events_next(struct op_event_reader *reader,
                           struct application *app, struct event_page *page,
                           struct diag *diag)
{
    const struct event_range range = {
        .after = reader->after,
        .upto = reader->upto,
        .limit = reader->limit < SIZE(EVENTS_PAGE_MESSAGES)
                     ? (size_t)reader->limit
                     : SIZE(EVENTS_PAGE_MESSAGES),
        .byte_limit = reader->page_bytes,
    };
    enum status status = reader->ntags > 0
                             ? op_tags_page(reader, app, &range, page, diag)
                             : event_page_read(
                                   topics_find(&app->topics, reader->topic),
                                   app->db, &reader->filter, &range, page,
                                   diag);

    if (status != STATUS_OK)
        return status;
    reader->limit -= (int64_t)page->count;
    reader->after = page->through;
    return STATUS_OK;
}

enum status op_events_files(const struct op_event_reader *reader,
                            struct application *app, struct buffer *files,
                            struct diag *diag)
{
    const struct event_filter *filter = &reader->filter;
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = archived_reads_of(app, &arena);
    enum status status = STATUS_OK;

    if (strcmp(reader->topic, TOPIC_EVENT_STORE) == 0)
        status = archived_streams_read(&archived, diag);
    if (status == STATUS_OK && reader->after < archived.through) {
        if (filter->key.data != NULL)
            status = archived_streams_of_ids(&archived, filter, &filter->key, 1,
                                             files, diag);
        else
            (void)archived_streams_match(&archived, filter, files);
    }
    arena_free(&arena);
    return status;
}

enum status op_events_archived(const struct op_event_reader *reader,
                               struct application *app, bool *archived,
                               struct diag *diag)
{
    struct buffer files = BUFFER_EMPTY;
    enum status status = *archived ? STATUS_OK
                                   : op_events_files(reader, app, &files, diag);

    *archived |= files.len > 0;
    buffer_free(&files);
    return status;
}

/* Streams may be archived or restored during a read. One snapshot shows what
 * the page lacks. A read by tags may write, so it asks before and afterwards.
 * *through receives the last position that may be archived. */
static enum status watch_archive(const struct op_event_reader *reader,
                                 struct application *app, int64_t *through,
                                 bool *archived, struct diag *diag)
{
    enum status status;

    *through = INT64_MAX;
    if (reader->ntags > 0 || strcmp(reader->topic, TOPIC_EVENT_STORE) != 0)
        return op_events_archived(reader, app, archived, diag);
    *through = 0;
    status = db_begin_read(app->db, diag);
    return status == STATUS_OK
               ? db_queue_query(app->db, SQL(ARCHIVE_MARK),
                                db_queue_query_int64, through, -1, diag)
               : status;
}

enum status op_events_page(struct op_call *call, struct application *app,
                           struct op_event_reader reader, struct diag *diag)
{
    struct event_page page = {.arena = ARENA_EMPTY};
    char cursor[EVENT_CURSOR_SIZE] = "";
    const struct op_event_reader asked = reader;
    bool archived = false;
    int64_t through = 0;
    enum status status = op_events_refresh(&reader, app, diag);

    if (status == STATUS_OK)
        status = watch_archive(&asked, app, &through, &archived, diag);
    while (status == STATUS_OK && reader.after < reader.upto &&
           reader.limit > 0 && call->items.len < SIZE(EVENTS_PAGE_BYTES)) {
        status = op_events_next(&reader, app, &page, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++)
            result_add(&call->items, &op_events_event, &page.messages[i]);
    }
    if (status == STATUS_OK && page.count > 0 &&
        page.messages[page.count - 1].position == reader.after)
        event_cursor_of(&page.messages[page.count - 1], cursor);
    else if (status == STATUS_OK)
        status = event_cursor_make(app, reader.topic, reader.after, cursor,
                                   diag);
    if (status == STATUS_OK)
        status = db_flush(app->db, NULL, diag);
    if (status == STATUS_OK && asked.after < through)
        status = op_events_archived(&asked, app, &archived, diag);
    db_rollback(app->db);
    op_write(call,
             &(struct op_event_cursor){reader.after, reader.after < reader.upto,
                                       cursor, archived});
    event_page_free(&page);
    /* If the topic was renamed during the read, the `next` position would skip
     * unread messages. */
    return status == STATUS_OK ? op_events_recheck(&reader, app, diag) : status;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct op_event_reader reader;
    enum status status = op_events_open(call, call->context.app, &reader, diag);

    return status == STATUS_OK
               ? op_events_page(call, call->context.app, reader, diag)
               : status;
}

const struct op op_events[] = {
    {.name = "events.list",
     .doc = "List the messages of a topic",
     .params = params,
     .check = op_events_check,
     .run = run_list,
     .result = &op_events_result},
    {.name = NULL},
};
