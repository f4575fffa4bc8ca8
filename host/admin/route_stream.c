#include "admin/route_stream.h"

#include "admin/openapi.h"
#include "base/memory.h"
#include "ops/op_events.h"

#include <inttypes.h>
#include <stdatomic.h>

#define MEDIA_TYPE   "text/event-stream"
#define PAGE_BYTES   ((size_t)256 << 10)
#define HEARTBEAT_US (5 * CLOCK_SECOND)

/* The pause after a round grows with its work, so that streams leave the
 * processor to the consumers. */
#define POLL_US         (INT64_C(1) << 15)
#define PAUSE_MAX_US    (INT64_C(1) << 22)
#define US_PER_DELIVERY 1000
#define US_PER_MESSAGE  20
#define BYTES_PER_US    32

struct shared_page {
    atomic_int references;
    struct event_page page;
    struct text *frames; /* per message; TEXT_NONE if no stream wants it */
};

struct stream {
    struct op_event_reader reader;
    bool opened;
    int64_t resume; /* Last-Event-ID, or -1 */
    int64_t heartbeat_at;
    struct shared_page *shared;
    size_t next; /* index of the next message in `shared` */
    struct text unsent;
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
    const struct event_filter *filter = &stream->reader.filter;

    if (filter->key.data != NULL &&
        (message->key.data == NULL || !text_equal(filter->key, message->key)))
        return false;
    for (size_t i = 0; i < filter->ntypes; i++)
        if (text_equal(filter->types[i], message->type))
            return true;
    return filter->ntypes == 0;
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
            stream->unsent = stream->shared->frames[stream->next - 1];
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

        if (!wants(stream, message))
            continue;
        if (shared->frames[i].data == NULL) {
            buffer_clear(&frame);
            buffer_printf(&frame, "id: %" PRId64 "\ndata: ", message->position);
            op_events_json(&frame, message);
            buffer_append_string(&frame, "\n\n");
            shared->frames[i] = arena_copy(&shared->page.arena,
                                           buffer_text(&frame));
        }
        bytes += shared->frames[i].len;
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
    reader.page_bytes = PAGE_BYTES;
    shared = mem_alloc(sizeof(*shared));
    shared->references = 1;
    status = op_events_next(&reader, app, &shared->page, diag);
    shared->frames = arena_alloc_zero(&shared->page.arena,
                                      (shared->page.count + 1) *
                                          sizeof(*shared->frames));
    *cost += (int64_t)shared->page.count * US_PER_MESSAGE;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (requests[i]->code == 0)
            *cost += deliver(requests[i]->state, shared);
    drop(shared);
    return status;
}

static void read_topic(struct application *app, struct admin_request **requests,
                       size_t count, int64_t *cost)
{
    struct diag diag;
    enum status status = op_events_refresh(reader_of(requests[0]), app, &diag);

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

static void open_stream(struct application *app, struct admin_request *request)
{
    struct stream *stream = request->state;
    struct diag diag;

    if (stream->opened)
        return;
    stream->opened = op_events_open(&request->call, app, &stream->reader,
                                    &diag) == STATUS_OK;
    if (!stream->opened)
        admin_fail(request, &diag);
    if (stream->resume >= 0)
        stream->reader.after = stream->resume;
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
    /* Only a write reveals that the client has left. */
    if (stream->shared == NULL)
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

static void prepare(struct admin_request *request)
{
    static const struct admin_task task = {run, ADMIN_LANE_STREAM, true};
    const char *accept = admin_header(request, "Accept");
    const char *last = admin_header(request, "Last-Event-ID");
    struct stream *stream;
    struct op_call resumed;
    struct diag diag;

    if (accept == NULL || strcasestr(accept, MEDIA_TYPE) == NULL)
        return;
    request->state = stream = arena_alloc_zero(&request->arena,
                                               sizeof(*stream));
    request->release = release;
    request->read = read_frames;
    request->task = &task;
    admin_set_header(request, "X-Accel-Buffering", "no");
    op_begin(&resumed, request->call.op);
    if (op_text(&request->call, "limit") != NULL)
        admin_problem(request, 400, "a stream takes no 'limit'");
    else if (last != NULL &&
             op_set(&resumed, "after", text_of(last), &diag) != STATUS_OK)
        admin_problem(request, 400, "Last-Event-ID must be a position");
    stream->resume = last != NULL ? op_integer(&resumed, "after") : -1;
    op_end(&resumed);
}

static const struct op_param headers[] = {
    {.name = "Last-Event-ID",
     .type = OP_INTEGER,
     .max = INT64_MAX,
     .doc = "resume a stream after this position"},
    {.name = NULL},
};

/* clang-format off */
static const char result_schema[] = ADMIN_JSON({
    "type": "object", "required": ["events", "next", "more"],
    "properties": {"events": {"type": "array", "items": {"type": "object"}},
                   "next": {"type": "integer"}, "more": {"type": "boolean"}}});
/* clang-format on */

const struct admin_route admin_stream_routes[] = {
    {.method = "GET",
     .path = "/v1/events",
     .scope = ADMIN_READ,
     .op = &op_events[0],
     .result_schema = result_schema,
     .produces = MEDIA_TYPE,
     .headers = headers,
     .prepare = prepare,
     .task = {admin_run_operation, ADMIN_LANE_READ, false}},
    {.path = NULL},
};
