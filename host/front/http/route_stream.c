/* GET /v1/events, as a page or as server-sent events. Streams at the same
 * position share one query and one copy of its result. */
#include "app/ops/read/event_cursor.h"
#include "app/ops/read/op_events.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "front/http/access.h"
#include "front/http/routes.h"
#include "front/http/ticket.h"

#include <inttypes.h>
#include <stdatomic.h>

#define MEDIA_TYPE   "text/event-stream"
#define TTL_MAX_US   (3600 * CLOCK_SECOND)
#define HEARTBEAT_US (5 * CLOCK_SECOND)
#define RECHECK_US   CLOCK_SECOND

/* The pause after a polling round grows with the round's work, so that streams
 * leave processor time for the consumers. */
#define POLL_US         (INT64_C(1) << 15)
#define PAUSE_MAX_US    (INT64_C(1) << 22)
#define US_PER_DELIVERY 1000
#define US_PER_MESSAGE  20
#define BYTES_PER_US    32

struct shared_page {
    atomic_int references;
    struct event_page page;
    /* Two per message, with a position and with a cursor as id. TEXT_NONE if
     * no stream wants that frame. */
    struct text *frames;
};

struct stream {
    struct op_event_reader reader;
    bool opened, cursors;
    unsigned reconnects; /* of the connection when the stream was opened */
    int64_t resume;      /* Last-Event-ID, or -1 */
    int64_t heartbeat_at, recheck_at;
    struct shared_page *shared;
    size_t next; /* index of the next message in `shared` */
    struct text unsent;
    char greeting[EVENT_CURSOR_SIZE +
                  8]; /* the first frame, which has only an id */
};

static void drop(struct shared_page *shared)
{
    if (shared == NULL || --shared->references > 0)
        return;
    event_page_free(&shared->page);
    mem_free(shared);
}

static void release(void *state)
{
    struct stream *stream = state;

    drop(stream->shared);
    stream->shared = NULL;
}

static bool wants(const struct stream *stream, const struct message *message)
{
    return op_events_match(&stream->reader.filter, message);
}

static ssize_t read_frames(void *state, char *out, size_t size)
{
    struct stream *stream = state;
    size_t len = 0;

    while (len < size) {
        size_t part = stream->unsent.len < size - len ? stream->unsent.len
                                                      : size - len;

        if (part > 0) {
            memcpy(out + len, stream->unsent.data, part);
            stream->unsent.data += part;
            stream->unsent.len -= part;
            len += part;
        } else if (stream->shared == NULL ||
                   stream->next == stream->shared->page.count) {
            release(stream);
            break;
        } else if (wants(stream,
                         &stream->shared->page.messages[stream->next++])) {
            stream->unsent = stream->shared->frames[2 * (stream->next - 1) +
                                                    stream->cursors];
        }
    }
    return (ssize_t)len;
}

/* Passes the shared page to a stream. Returns the time to add to the pause
 * after this round. */
static int64_t deliver(struct stream *stream, struct shared_page *shared)
{
    struct buffer frame = BUFFER_EMPTY;
    size_t bytes = 0;

    for (size_t i = 0; i < shared->page.count; i++) {
        const struct message *message = &shared->page.messages[i];
        struct text *text = &shared->frames[2 * i + stream->cursors];
        char id[EVENT_CURSOR_SIZE];

        if (!wants(stream, message))
            continue;
        if (text->data == NULL) {
            if (stream->cursors)
                event_cursor_of(message, id);
            else
                snprintf(id, sizeof(id), "%" PRId64, message->position);
            buffer_clear(&frame);
            buffer_printf(&frame, "id: %s\ndata: ", id);
            result_write(&(struct result){.out = &frame}, &op_events_event,
                         message);
            buffer_append_string(&frame, "\n\n");
            *text = arena_copy(&shared->page.arena, buffer_text(&frame));
        }
        bytes += text->len;
    }
    buffer_free(&frame);
    stream->reader.after = shared->page.through;
    if (bytes == 0)
        return 0;
    shared->references++;
    stream->shared = shared;
    stream->next = 0;
    return US_PER_DELIVERY + (int64_t)(bytes / BYTES_PER_US);
}

static struct op_event_reader *reader_of(const struct admin_request *request)
{
    return &((struct stream *)request->state)->reader;
}

static bool same_topic(const struct admin_request *a,
                       const struct admin_request *b)
{
    return strcmp(reader_of(a)->topic, reader_of(b)->topic) == 0;
}

static bool same_position(const struct admin_request *a,
                          const struct admin_request *b)
{
    return reader_of(a)->after == reader_of(b)->after;
}

static enum status read_page(struct application *app,
                             struct admin_request **requests, size_t count,
                             int64_t *cost, struct diag *diag)
{
    struct op_event_reader reader = *reader_of(requests[0]);
    struct shared_page *shared;
    enum status status;

    if (reader.after >= reader.upto)
        return STATUS_OK;
    if (count > 1)
        reader.filter = (struct event_filter){.ntypes = 0};
    reader.limit = INT64_MAX;
    reader.page_bytes = SIZE(HTTP_STREAM_PAGE_BYTES);
    shared = mem_alloc(sizeof(*shared));
    shared->references = 1;
    status = op_events_next(&reader, app, &shared->page, diag);
    shared->frames = arena_alloc_zero(&shared->page.arena,
                                      (2 * shared->page.count + 1) *
                                          sizeof(*shared->frames));
    *cost += (int64_t)shared->page.count * US_PER_MESSAGE;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (requests[i]->code == 0)
            *cost += deliver(requests[i]->state, shared);
    drop(shared);
    return status;
}

/* Fails if the streams' topic was switched off or renamed. They would otherwise
 * stay open and never receive another event. */
static enum status recheck(struct application *app,
                           struct admin_request **requests, size_t count,
                           struct diag *diag)
{
    int64_t now = clock_monotonic();
    bool due = false;

    for (size_t i = 0; i < count; i++)
        due |= now >= ((struct stream *)requests[i]->state)->recheck_at;
    if (!due)
        return STATUS_OK;
    for (size_t i = 0; i < count; i++)
        ((struct stream *)requests[i]->state)->recheck_at = now + RECHECK_US;
    return op_events_recheck(reader_of(requests[0]), app, diag);
}

static void read_topic(struct application *app, struct admin_request **requests,
                       size_t count, int64_t *cost)
{
    struct diag diag;
    enum status status = op_events_refresh(reader_of(requests[0]), app, &diag);

    if (status == STATUS_OK)
        status = recheck(app, requests, count, &diag);
    for (size_t i = 1; i < count; i++)
        reader_of(requests[i])->upto = reader_of(requests[0])->upto;
    for (size_t n; count > 0; requests += n, count -= n) {
        n = admin_gather(requests, count, same_position);
        if (status == STATUS_OK)
            status = read_page(app, requests, n, cost, &diag);
        for (size_t i = 0; status != STATUS_OK && i < n; i++)
            if (requests[i]->code == 0)
                admin_fail(requests[i], &diag);
    }
}

static bool reads_all(const struct admin_request *request)
{
    return admin_access_has(request, ADMIN_READ | ADMIN_EVENTS, TEXT_NONE);
}

/* Opens a reader of the events that the caller's token may see. */
static enum status open_reader(struct application *app,
                               struct admin_request *request,
                               struct op_event_reader *reader,
                               struct diag *diag)
{
    const struct admin_token *token = &request->token;
    enum status status = op_events_open(&request->call, app, reader, diag);
    struct text *names;

    /* check_topic has compared a requested aggregate type with the scopes. */
    if (reads_all(request) || reader->filter.naggregates > 0 ||
        strcmp(reader->topic, TOPIC_EVENT_STORE) != 0)
        return status;
    names = arena_alloc(&request->arena, token->ngrants * sizeof(*names));
    reader->filter.aggregates = names;
    for (size_t i = 0; i < token->ngrants; i++)
        if (token->grants[i].scope == ADMIN_EVENTS)
            names[reader->filter.naggregates++] = token->grants[i].name;
    return status;
}

static void run_page(const struct op_context *context,
                     struct admin_request **requests, size_t count)
{
    struct op_event_reader reader;
    struct diag diag;
    enum status status = open_reader(context->app, requests[0], &reader, &diag);

    (void)count;
    if (status == STATUS_OK)
        status = op_events_page(&requests[0]->call, context->app, reader,
                                &diag);
    admin_finish(requests[0], status, &diag);
}

/* Without an initial event id, a browser that reconnects before the first event
 * would start at the topic's new end and miss the events in between. */
static enum status greet(struct application *app, struct stream *stream,
                         struct diag *diag)
{
    char id[EVENT_CURSOR_SIZE];
    enum status status = STATUS_OK;

    snprintf(id, sizeof(id), "%" PRId64, stream->reader.after);
    if (stream->cursors)
        status = event_cursor_make(app, stream->reader.topic,
                                   stream->reader.after, id, diag);
    snprintf(stream->greeting, sizeof(stream->greeting), "id: %s\n\n", id);
    stream->unsent = text_of(stream->greeting);
    return status;
}

static void open_stream(struct application *app, struct admin_request *request)
{
    struct stream *stream = request->state;
    bool archived = false;
    struct diag diag;
    enum status status;

    /* The client's reconnect has its last cursor checked. */
    if (stream->opened && stream->cursors &&
        stream->reconnects != app->reconnects)
        admin_problem(request, 503, "the database connection was replaced");
    if (stream->opened)
        return;
    stream->cursors = op_flag(&request->call, "cursors");
    stream->reconnects = app->reconnects;
    status = open_reader(app, request, &stream->reader, &diag);
    if (stream->resume >= 0)
        stream->reader.after = stream->resume;
    if (status == STATUS_OK)
        status = event_cursor_check(app, stream->reader.topic,
                                    admin_header(request, "Last-Event-ID"),
                                    &diag);
    if (status == STATUS_OK && op_text(&request->call, "start") != NULL)
        status = greet(app, stream, &diag);
    if (status == STATUS_OK)
        status = op_events_archived(&stream->reader, app, &archived, &diag);
    if (archived)
        admin_set_header(request, "Moontide-Archived", "true");
    stream->opened = status == STATUS_OK;
    if (!stream->opened)
        admin_fail(request, &diag);
}

static void schedule(struct admin_request *request, int64_t cost)
{
    struct stream *stream = request->state;
    int64_t now = clock_monotonic();
    int64_t pause = stream->reader.after < stream->reader.upto ? 1 : POLL_US;

    while (pause < cost && pause < PAUSE_MAX_US)
        pause *= 2;
    admin_postpone(request, pause);
    if (stream->shared == NULL && now < stream->heartbeat_at)
        return;
    /* Proxies close a connection that stays silent. */
    if (stream->shared == NULL && stream->unsent.len == 0)
        stream->unsent = TEXT_LITERAL(":\n\n");
    stream->heartbeat_at = now + HEARTBEAT_US;
    request->content_type = MEDIA_TYPE;
    request->code = 200;
}

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    int64_t cost = 0;

    for (size_t i = 0; i < count; i++)
        open_stream(context->app, requests[i]);
    for (size_t i = 0, n; i < count; i += n) {
        n = admin_gather(requests + i, count - i, same_topic);
        read_topic(context->app, requests + i, n, &cost);
    }
    for (size_t i = 0; i < count; i++)
        if (requests[i]->code == 0)
            schedule(requests[i], cost);
}

/* Answers with 403 and returns false if the caller may not read the topic. */
static bool check_topic(struct admin_request *request)
{
    const char *given = op_text(&request->call, "topic");
    const char *topic = given != NULL ? given : TOPIC_EVENT_STORE;
    const char *projection = read_model_topic_projection(topic);
    const char *aggregate = op_text(&request->call, "aggregate_type");
    bool allowed = reads_all(request) ||
                   (projection != NULL &&
                    admin_access_has(request, ADMIN_READ_MODELS,
                                     text_of(projection)));

    if (aggregate != NULL && !allowed &&
        !admin_access_has(request, ADMIN_EVENTS, text_of(aggregate))) {
        admin_problem(
            request, 403,
            "the token '%s' has no scope for the aggregate type '%.255s'",
            request->token.name, aggregate);
        return false;
    }
    for (size_t i = 0; i < request->token.ngrants; i++)
        allowed |= request->token.grants[i].scope == ADMIN_EVENTS &&
                   strcmp(topic, TOPIC_EVENT_STORE) == 0;
    if (!allowed)
        admin_problem(request, 403,
                      "the token '%s' has no scope for the topic '%s'",
                      request->token.name, topic);
    return allowed;
}

static void prepare(struct admin_request *request)
{
    static const struct admin_task task = {run, ADMIN_LANE_STREAM, true};
    const char *accept = admin_header(request, "Accept");
    const char *last = admin_header(request, "Last-Event-ID");
    struct stream *stream;
    struct op_call resumed;
    struct diag diag;

    if (!check_topic(request) || accept == NULL ||
        strcasestr(accept, MEDIA_TYPE) == NULL)
        return;
    request->state = stream = arena_alloc_zero(&request->arena,
                                               sizeof(*stream));
    request->release = release;
    request->read = read_frames;
    request->task = &task;
    request->waits = true;
    admin_set_header(request, "X-Accel-Buffering", "no");
    op_begin(&resumed, request->call.op);
    if (op_text(&request->call, "limit") != NULL)
        admin_problem(request, 400, "a stream takes no 'limit'");
    else if (op_text(&request->call, "tag") != NULL) /* streams share pages */
        admin_problem(request, 400, "a stream takes no 'tag'; request pages");
    else if (last != NULL &&
             op_set(&resumed, "after", text_of(last), &diag) != STATUS_OK)
        admin_problem(request, 400,
                      "Last-Event-ID must be a position or a cursor");
    stream->resume = last != NULL ? op_integer(&resumed, "after") : -1;
    op_end(&resumed);
}

static const struct op_param headers[] = {
    {.name = "Last-Event-ID",
     .type = OP_INTEGER,
     .max = INT64_MAX,
     .takes_cursor = true,
     .doc = "resume a stream after this position or cursor"},
    {.name = NULL},
};

struct issued {
    const char *url, *ticket;
    int64_t expires_at;
};

static void ticket_members(struct result *r, const void *value)
{
    const struct issued *issued = value;

    result_string(r, "url", issued->url);
    result_string(r, "ticket", issued->ticket);
    result_time(r, "expires_at", issued->expires_at);
}

static void issue_ticket(struct admin_request *request)
{
    int64_t ttl = op_integer(&request->call, "ttl");
    int64_t expiry = (clock_now(NULL) + (ttl < TTL_MAX_US ? ttl : TTL_MAX_US)) /
                         CLOCK_SECOND +
                     1;
    struct buffer url = BUFFER_EMPTY;
    char ticket[ADMIN_TICKET_SIZE];

    if (ttl > TTL_MAX_US)
        admin_problem(request, 400, "'ttl' is at most 1h");
    if (request->code != 0 || !check_topic(request))
        return;
    admin_ticket_make(request, request->token.secret, expiry, ticket);
    buffer_printf(&url, "%s/v1/events?", request->settings->admin.base_path);
    for (size_t i = 0; i < request->query.count; i++) {
        const struct admin_field *field = &request->query.items[i];

        if (strcmp(field->name, "ttl") == 0)
            continue;
        buffer_printf(&url, "%s=", field->name);
        admin_escape(&url, field->value);
        buffer_append_char(&url, '&');
    }
    buffer_printf(&url, ADMIN_TICKET_PARAM "=%s", ticket);
    admin_answer(request,
                 &(struct issued){url.data, ticket, expiry * CLOCK_SECOND});
    buffer_free(&url);
}

static enum status check_ticket(struct op_call *call, struct diag *diag)
{
    return op_events[0].check(call, diag);
}

static const struct op_param ticket_params[] = {
    OP_EVENTS_PARAMS,
    {.name = "ttl",
     .type = OP_DURATION,
     .fallback = 60 * CLOCK_SECOND,
     .doc = "how long the ticket can open a stream (default 60s, at most 1h)"},
    {.name = NULL},
};

static const struct op ticket_op = {
    .name = "events.ticket",
    .result = RESULT_OF(struct issued, ticket_members),
    .doc = "Issue a short-lived URL that reads these events without a token",
    .params = ticket_params,
    .check = check_ticket};

const struct admin_route admin_stream_routes[] = {
    {.method = "GET",
     .path = "/v1/events",
     .scope = ADMIN_READ,
     .narrow = ADMIN_EVENTS | ADMIN_READ_MODELS,
     .takes_ticket = true,
     .op = &op_events[0],
     .produces = MEDIA_TYPE,
     .headers = headers,
     .prepare = prepare,
     .task = {run_page, ADMIN_LANE_READ, false}},
    {.method = "GET",
     .path = "/v1/events/ticket",
     .scope = ADMIN_READ,
     .narrow = ADMIN_EVENTS | ADMIN_READ_MODELS,
     .op = &ticket_op,
     .prepare = issue_ticket},
    {.path = NULL},
};
