#include "feature/jobs/job_requests.h"

#include "app/typed_events.h"
#include "base/backoff.h"
#include "base/json.h"
#include "base/sizes.h"
#include "engine/rows/failure.h"
#include "feature/jobs/cancel_request.h"
#include "feature/jobs/emit_attempts.h"
#include "feature/jobs/request_store.h"
#include "model/typed/job_store.h"
#include "model/typed/typed_emit.h"
#include "store/input/event_record.h"

/* SQLite rounds the time of a request down to a millisecond. Its job must not
 * overtake one that was emitted earlier in that millisecond. */
#define PRECISION_US 1000

bool job_requests_are_served(const struct script *script)
{
    for (size_t i = 0; script != NULL && i < script_event_types(script)->count;
         i++)
        if (script_event_types(script)->items[i].layout != NULL)
            return true;
    return false;
}

/* A page of requests, sorted by what happens to them. */
struct page {
    struct application *app;
    struct typed_env env;
    struct requests all, accepted, refused;
    struct append_event *events; /* one per accepted request */
    bool runs_listeners;         /* a request has a synchronous listener */
    bool claimed; /* an attempt is counted for the accepted requests */
};

/* Writes the request as a record of `moontide emit`. */
static enum status write_record(const struct request *request,
                                struct buffer *out, struct diag *diag)
{
    struct json_value options = {JSON_NULL, TEXT_NONE}, value;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text key;

    if (json_check(request->payload, NULL, diag) != STATUS_OK)
        return diag_wrap(diag, "payload");
    if (request->options.data != NULL) {
        if (json_check(request->options, NULL, diag) != STATUS_OK)
            return diag_wrap(diag, "options");
        options = json_first(request->options);
    }
    if (options.kind != JSON_NULL && options.kind != JSON_OBJECT)
        return diag_set(diag, STATUS_INVALID,
                        "options must be a JSON object or NULL");
    buffer_append_string(out, "{\"type\":");
    json_write_string(out, text_of(request->type));
    buffer_append_string(out, ",\"payload\":");
    buffer_append_text(out, request->payload);
    members = json_members_of(
        options.kind == JSON_OBJECT ? options : json_first(TEXT_LITERAL("{}")));
    while (json_members_next(&members, &scratch, &key, &value)) {
        buffer_append_char(out, ',');
        json_write_string(out, key);
        buffer_append_char(out, ':');
        buffer_append_text(out, value.raw);
    }
    buffer_append_char(out, '}');
    buffer_free(&scratch);
    return STATUS_OK;
}

/* Times count from the request, however late a host reads it. */
static void fill_defaults(const struct page *p, const struct request *request,
                          struct append_event *event)
{
    int64_t time = clock_shift(p->env.clock, request->requested_at);

    if (!event->has_id)
        event->id = request->id;
    event->has_id = true;
    /* has_occurred_at stays false, so a repeated id may have another time. */
    if (!event->has_occurred_at)
        event->occurred_at = time;
    if (event->job.after_us > 0 && !event->job.has_at) {
        event->job.at = time + event->job.after_us;
        event->job.has_at = true;
        event->job.after_us = 0;
    }
    /* A retry starts the age again, or the job could expire at once. */
    if (!request->retried)
        event->job.asked_at = time + PRECISION_US;
}

static enum status read_event(const struct page *p,
                              const struct request *request,
                              const struct event_type *type,
                              struct append_event *event, struct diag *diag)
{
    struct buffer record = BUFFER_EMPTY, scratch = BUFFER_EMPTY;
    struct typed_event typed;
    enum status status;

    if (type == NULL)
        return cancel_request_read(&p->env, request, event, diag);
    status = write_record(request, &record, diag);
    if (status == STATUS_OK)
        status = event_record_read(INPUT_EMIT, buffer_text(&record),
                                   p->env.arena, &scratch, event, diag);
    buffer_free(&record);
    buffer_free(&scratch);
    if (status != STATUS_OK)
        return status;
    fill_defaults(p, request, event);
    /* Validating here keeps an invalid payload from rolling the page back. */
    return typed_emit_make(&p->env, type, event,
                           p->app->settings->limit_payload, &typed, diag);
}

static void refuse(struct page *p, const struct request *request,
                   enum request_status status, const char *reason)
{
    struct request *refused = &p->refused.items[p->refused.count++];
    struct text text = text_of(reason);

    text.len = text_utf8_prefix_chars(text, FAILURE_REASON_CHARS);
    *refused = *request;
    refused->status = status;
    refused->attempts = refused->claimed_at = 0;
    refused->error = arena_string(p->env.arena, text);
}

static void sort_page(struct page *p)
{
    struct arena *arena = p->env.arena;
    const size_t size = p->all.count * sizeof(struct request) + 1;

    p->accepted.items = arena_alloc(arena, size);
    p->refused.items = arena_alloc(arena, size);
    p->events = arena_alloc(arena, p->all.count * sizeof(*p->events) + 1);
    for (size_t i = 0; i < p->all.count; i++) {
        const struct request *request = &p->all.items[i];
        const struct event_type *type = typed_find(p->env.types,
                                                   text_of(request->type));
        const bool unknown = type == NULL &&
                             strcmp(request->type, REQUEST_CANCEL_TYPE) != 0;
        struct diag why;

        if (unknown && request->status == REQUEST_BLOCKED)
            continue;
        if (unknown)
            refuse(
                p, request, REQUEST_BLOCKED,
                "the scripts do not declare this type with store = \"typed\"");
        else if (request->attempts >= EMIT_ATTEMPTS_MAX)
            refuse(p, request, REQUEST_FAILED, EMIT_ATTEMPTS_REASON);
        else if (read_event(p, request, type, &p->events[p->accepted.count],
                            &why) == STATUS_OK)
            p->accepted.items[p->accepted.count++] = *request;
        else
            refuse(p, request, REQUEST_FAILED, why.message);
        p->runs_listeners |= type != NULL &&
                             typed_has_listener(p->env.types, type,
                                                DELIVERY_SYNC);
    }
}

static enum status emit_page(struct page *p, struct diag *diag)
{
    const size_t count = p->accepted.count;
    const struct append_options options = {
        .ids = &p->app->ids,
        .now_us = clock_now(&p->app->clock),
        .payload_limit = p->app->settings->limit_payload,
        .notify = p->app->settings->notify,
    };
    enum status status = request_store_write(&p->env, DB_DELETE, &p->accepted,
                                             diag);

    if (status == STATUS_OK)
        status = request_store_write(&p->env, DB_UPDATE, &p->refused, diag);
    /* A host that has lost a request to another host must run no listener. */
    if (status == STATUS_OK)
        status = db_flush(p->env.db, NULL, diag);
    if (status == STATUS_OK && count > 0)
        status = cancel_request_emit(p->app, &p->env, &options, p->events,
                                     count, diag);
    return status;
}

/* Records why the page's only request could not be emitted. */
static enum status bury(struct page *p, struct diag *diag)
{
    enum status status;

    refuse(p, p->accepted.items, REQUEST_FAILED, diag->message);
    status = db_begin(p->env.db, diag);
    if (status == STATUS_OK)
        status = request_store_write(&p->env, DB_UPDATE, &p->refused, diag);
    return db_end(p->env.db, status, diag);
}

static void log_refused(const struct page *p)
{
    for (size_t i = 0; i < p->refused.count; i++) {
        const struct request *request = &p->refused.items[i];

        log_write(&p->app->log, LOG_ERROR, NULL,
                  "the job request %s for %s is a dead letter: %s",
                  typed_store_id(p->env.arena, &request->id).data,
                  request->type, request->error);
    }
}

/* The requests of a page that a worker has died on run one at a time, so that
 * only the one that kills its worker runs out of attempts. */
static void isolate_suspects(struct page *p, struct job_requests *state)
{
    size_t alike = 1;

    if (p->all.count == 0)
        return;
    while (alike < p->all.count &&
           (p->all.items[alike].attempts > 0) == (p->all.items[0].attempts > 0))
        alike++;
    if (p->all.items[0].attempts > 0 && alike > 1) {
        state->singly_until = p->all.items[alike - 1].arrival;
        alike = 1;
    }
    p->all.count = alike;
}

/* The lock on the first request makes hosts take turns, which keeps the order
 * of the requests. Its claim does so between the two transactions of a page. */
static enum status read_page(struct page *p, struct job_requests *state,
                             const struct request *first, struct diag *diag)
{
    bool locked = false;
    int64_t now;
    enum status status = request_store_lock(&p->env, first, &locked, diag);

    state->waiting = !locked;
    if (status != STATUS_OK || !locked)
        return status;
    status = request_store_page(
        &p->env, first,
        first->arrival <= state->singly_until ? 1 : SIZE(REQUEST_PAGE_ROWS),
        &p->all, diag);
    if (status == STATUS_OK && p->all.count > 0 &&
        p->all.items[0].claimed_at != 0) {
        status = db_clock(p->env.db, &now, diag);
        state->waiting = status == STATUS_OK &&
                         now - p->all.items[0].claimed_at <
                             EMIT_ATTEMPTS_CLAIM_US;
    }
    if (status != STATUS_OK || state->waiting)
        p->all.count = 0;
    isolate_suspects(p, state);
    sort_page(p);
    return status;
}

/* Counts an attempt for the accepted requests, or takes it back if `now` is 0.
 */
static enum status write_claim(struct page *p, int64_t now, struct diag *diag)
{
    for (size_t i = 0; i < p->accepted.count; i++) {
        p->accepted.items[i].attempts += now != 0 ? 1 : -1;
        p->accepted.items[i].claimed_at = now;
    }
    return request_store_write(&p->env, DB_UPDATE, &p->accepted, diag);
}

/* Commits the claim, and begins the transaction that emits. */
static enum status claim(struct page *p, struct diag *diag)
{
    int64_t now;
    enum status status = db_clock(p->env.db, &now, diag);

    if (status == STATUS_OK)
        status = write_claim(p, now, diag);
    status = db_end(p->env.db, status, diag);
    p->claimed = status == STATUS_OK;
    return p->claimed ? db_begin(p->env.db, diag) : status;
}

static void release(struct page *p)
{
    struct diag ignored; /* the claim then expires */
    enum status status = db_begin(p->env.db, &ignored);

    if (status == STATUS_OK)
        status = write_claim(p, 0, &ignored);
    (void)!db_end(p->env.db, status, &ignored);
}

static enum status take_page(struct page *p, struct job_requests *state,
                             const struct request *first, struct diag *diag)
{
    enum status status = db_begin(p->env.db, diag);

    if (status == STATUS_OK)
        status = read_page(p, state, first, diag);
    if (status == STATUS_OK && p->runs_listeners && p->accepted.count > 0)
        status = claim(p, diag);
    if (status == STATUS_OK)
        status = emit_page(p, diag);
    status = db_end(p->env.db, status, diag);
    if (status != STATUS_OK && status != STATUS_LOST && p->claimed)
        release(p);
    if (status != STATUS_OK && !backoff_helps(status) &&
        diag->blame != BLAME_HOST && p->accepted.count > 0) {
        if (p->all.count > 1) {
            state->singly_until = p->all.items[p->all.count - 1].arrival;
            return STATUS_OK;
        }
        status = bury(p, diag);
    }
    if (status != STATUS_OK)
        return status;
    log_refused(p);
    state->refused = (int64_t)p->refused.count;
    return STATUS_OK;
}

enum status job_requests_step(struct application *app,
                              struct job_requests *state, bool *worked,
                              struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct page page = {.app = app,
                        .env = typed_events_env(app, app->script, &arena)};
    struct request first;
    enum status status = request_store_first(&page.env, &first, diag);

    state->waiting = false;
    state->refused = 0;
    if (status == STATUS_OK && first.arrival == 0)
        state->singly_until = 0;
    else if (status == STATUS_OK)
        status = take_page(&page, state, &first, diag);
    *worked |= status == STATUS_OK && page.all.count > 0;
    arena_free(&arena);
    return status;
}
