/* POST /v1/events and /v1/emit. Concurrent requests share a transaction. */
#include "app/command/append_batch.h"
#include "base/backoff.h"
#include "base/telemetry/traceparent.h"
#include "front/http/access.h"
#include "front/http/routes.h"
#include "script/call/aggregate_check.h"

#define EVENTS_MAX 10000

/* One request of a group. It has `count` of the group's events, starting at
 * index `first`. */
struct part {
    struct admin_request *request;
    struct input *input;
    size_t first, count;
};

struct group {
    struct application *app;
    enum input_kind kind;
    struct arena arena;
    struct append_event *events;
    struct append_result *results;
    size_t count;
    /* An event of the stream that was last found locked, or NULL. */
    const struct append_event *locked;
    struct diag lock;
};

/* Derives an event id from the idempotency key. The result must never change,
 * because retried requests rely on it. */
static void derive_id(struct append_event *event, const char *key, size_t index)
{
    char source[48];

    snprintf(source, sizeof(source), "idempotency-key/%zu", index);
    event->id = event_record_id(TEXT_NONE, text_of(key));
    event->id = uuid_v5(&event->id, text_of(source));
    event->has_id = true;
}

/* Answers the request and returns false if it may not append the event. */
static bool admits(const struct group *group, const struct part *part,
                   const struct append_event *event)
{
    struct diag diag;

    if (group->kind != INPUT_APPEND)
        return true;
    if (!admin_access_require(part->request, event->aggregate_type))
        return false;
    if (aggregate_check_append(script_handler(group->app->script).code, event,
                               &diag) == STATUS_OK)
        return true;
    admin_problem_as(part->request, PROBLEM_INVALID_EVENT, "event %zu: %s",
                     part->count + 1, diag.message);
    return false;
}

static void fail(struct admin_request *request, const struct diag *diag)
{
    if (diag->status == STATUS_INVALID)
        admin_problem_as(request, PROBLEM_INVALID_EVENT, "%s", diag->message);
    else
        admin_fail(request, diag);
}

/* Returns REFUSED if it has answered the request. */
static enum status parse(struct group *group, struct part *part,
                         struct diag *diag)
{
    const struct settings *settings = group->app->settings;
    const char *key = admin_header(part->request, "Idempotency-Key");
    struct text trace = text_of(admin_header(part->request, "traceparent"));
    const struct input_options options = {
        .source = {.bytes = buffer_text(&part->request->body),
                   .name = "body",
                   .max_bytes = settings->admin.max_body},
        .kind = group->kind,
        .payload_limit = settings->limit_payload,
    };
    struct append_event event;
    enum status status;
    bool more;

    if (key != NULL && key[0] == '\0')
        return diag_set(diag, STATUS_USAGE, "Idempotency-Key is empty");
    part->input = input_open(&options);
    while ((status = input_next(part->input, &event, &more, diag)) ==
               STATUS_OK &&
           more) {
        if (part->count == EVENTS_MAX)
            return diag_set(diag, STATUS_LIMIT,
                            "a request holds at most %d events", EVENTS_MAX);
        if (!admits(group, part, &event))
            return STATUS_REFUSED;
        if (key != NULL && !event.has_id)
            derive_id(&event, key, part->count);
        event.metadata = traceparent_default(
            event.metadata, trace, settings->limit_payload, &group->arena);
        group->events = arena_grow(&group->arena, group->events, group->count,
                                   sizeof(event));
        group->events[group->count++] = event;
        part->count++;
    }
    if (status == STATUS_OK && part->count == 0)
        return diag_set(diag, STATUS_USAGE, "the body contains no event");
    return status;
}

struct stored {
    const struct append_result *items;
    size_t count;
    int64_t written, lowest, highest;
};

/* The context is set for the event store. */
static void event_members(struct result *r, const void *value)
{
    const struct append_result *event = value;

    result_id(r, "id", &event->id);
    result_integer_if(r, r->context != NULL ? "position" : "position|null",
                      event->position > 0, event->position);
    if (r->context != NULL)
        result_integer(r, "sequence", event->sequence);
    result_bool(r, "repeated", event->repeated);
}

static void emitted_members(struct result *r, const void *value)
{
    const struct stored *s = value;

    result_list(r, "events", RESULT_OF(*s->items, event_members), s->items,
                s->count);
    result_integer(r, r->context != NULL ? "appended" : "emitted", s->written);
    result_integer(r, "repeated", (int64_t)s->count - s->written);
    result_integer_if(r, "first_position|null", s->lowest > 0, s->lowest);
    result_integer_if(r, "last_position|null", s->lowest > 0, s->highest);
}

static void appended_members(struct result *r, const void *value)
{
    r->context = value;
    emitted_members(r, value);
}

static void answer(const struct group *group, const struct part *part)
{
    struct stored s = {.items = &group->results[part->first],
                       .count = part->count};
    int64_t position = 0;

    for (size_t i = 0; i < s.count; i++) {
        const struct append_result *result = &s.items[i];

        if (result->position > position)
            position = result->position;
        s.written += !result->repeated;
        if (result->repeated || result->position == 0) /* 0: a typed event */
            continue;
        s.highest = result->position;
        if (s.lowest == 0)
            s.lowest = s.highest;
    }
    admin_set_position(part->request,
                       group->kind == INPUT_APPEND ? TOPIC_EVENT_STORE
                                                   : TOPIC_EVENT_CAPTURE,
                       position);
    admin_answer(part->request, &s);
}

static size_t count_in_stream(const struct append_batch *batch,
                              const struct append_event *stream)
{
    size_t count = 0;

    for (size_t i = 0; stream != NULL && i < batch->count; i++)
        count += text_equal(batch->events[i].aggregate_id,
                            stream->aggregate_id) &&
                 text_equal(batch->events[i].aggregate_type,
                            stream->aggregate_type);
    return count;
}

/* Remembers a locked stream, so that the group waits for its lock only once. */
static enum status write_batch(struct group *group, struct append_batch *batch,
                               size_t *bad, struct diag *diag)
{
    enum status status;

    *bad = batch->count;
    if (count_in_stream(batch, group->locked) > 0) {
        *diag = group->lock;
        return STATUS_BUSY;
    }
    status = append_batch_write(batch, group->app, bad, diag);
    if (status == STATUS_BUSY && group->kind == INPUT_APPEND &&
        count_in_stream(batch, batch->events) == batch->count) {
        group->locked = batch->events;
        group->lock = *diag;
    }
    return status;
}

/* Writes the requests in one transaction. If it is refused or finds a lock, the
 * requests are split in half repeatedly to find the one at fault. */
static void write_parts(struct group *group, struct part *parts, size_t count)
{
    const struct part *last = &parts[count - 1];
    struct append_batch batch = {
        .kind = group->kind,
        .events = group->events + parts->first,
        .results = group->results + parts->first,
        .count = last->first + last->count - parts->first,
    };
    struct diag diag;
    size_t bad;
    enum status status = write_batch(group, &batch, &bad, &diag);

    if (status != STATUS_OK && batch.unknown) {
        diag.status = STATUS_LOST;
        diag_append(&diag, "; the events may have been stored, so retry with "
                           "the same ids or Idempotency-Key");
    } else if (status == STATUS_BUSY ||
               (status != STATUS_OK && !backoff_helps(status))) {
        if (count > 1) {
            write_parts(group, parts, count / 2);
            write_parts(group, parts + count / 2, count - count / 2);
            return;
        }
        if (bad < batch.count)
            diag_wrap(&diag, "event %zu", bad + 1);
    }
    for (size_t i = 0; i < count; i++)
        if (status == STATUS_OK)
            answer(group, &parts[i]);
        else
            fail(parts[i].request, &diag);
}

/* Returns the number of requests answered. That can be fewer than were passed,
 * because compressed bodies can fill a group early. */
static size_t write_group(struct application *app, enum input_kind kind,
                          struct admin_request **requests, size_t count)
{
    struct group group = {.app = app, .kind = kind};
    struct part *parts = arena_alloc(&group.arena, count * sizeof(*parts));
    size_t taken = 0, good = 0, bytes = 0;
    struct diag diag;

    while (taken < count && group.count < EVENTS_MAX &&
           bytes < (size_t)app->settings->admin.max_body) {
        struct part part = {.request = requests[taken++], .first = group.count};

        if (parse(&group, &part, &diag) == STATUS_OK) {
            bytes += input_held(part.input);
            parts[good++] = part;
            continue;
        }
        if (part.request->code == 0)
            fail(part.request, &diag);
        input_close(part.input);
        group.count = part.first;
        if (part.count > 0) /* the request's events still occupy the arena */
            break;
    }
    if (good > 0) {
        group.results = arena_alloc(&group.arena,
                                    group.count * sizeof(*group.results));
        write_parts(&group, parts, good);
    }
    for (size_t i = 0; i < good; i++)
        input_close(parts[i].input);
    arena_free(&group.arena);
    return taken;
}

static const struct op append = {
    .name = "events.append",
    .result = RESULT_OF(struct stored, appended_members),
    .doc = "Append events to the event store in one transaction",
    .params = op_no_params};
static const struct op emit = {
    .name = "events.emit",
    .result = RESULT_OF(struct stored, emitted_members),
    .doc = "Emit events to the capture topic in one transaction",
    .params = op_no_params};

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    enum input_kind kind = requests[0]->route->op == &emit ? INPUT_EMIT
                                                           : INPUT_APPEND;

    for (size_t done = 0; done < count;)
        done += write_group(context->app, kind, requests + done, count - done);
}

static const struct op_param headers[] = {
    {.name = "Idempotency-Key",
     .doc = "events without an id derive one from this key"},
    {.name = NULL},
};

#define SCHEMAS "#/components/schemas/"
#define ONE_OR_MANY(schema)                                                    \
    "{\"anyOf\":[{\"$ref\":\"" SCHEMAS schema                                  \
    "\"},{\"type\":\"array\",\"minItems\":1,\"items\":{\"$ref\":"              \
    "\"" SCHEMAS schema "\"}}]}"

const struct admin_route admin_append_routes[] = {
    {.method = "POST",
     .path = "/v1/events",
     .scope = ADMIN_WRITE,
     .narrow = ADMIN_WRITE,
     .op = &append,
     .body_schema = ONE_OR_MANY("NewEvent"),
     .headers = headers,
     .task = {run, ADMIN_LANE_APPEND, true}},
    {.method = "POST",
     .path = "/v1/emit",
     .scope = ADMIN_WRITE,
     .op = &emit,
     .body_schema = ONE_OR_MANY("NewCapturedEvent"),
     .headers = headers,
     .task = {run, ADMIN_LANE_APPEND, true}},
    {.path = NULL},
};
