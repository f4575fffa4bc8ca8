#include "feature/outbox/sender.h"

#include "base/backoff.h"
#include "base/map.h"
#include "base/memory.h"
#include "base/system.h"
#include "base/telemetry/metrics.h"
#include "base/telemetry/span.h"
#include "driver/net/connector_thread.h"
#include "driver/net/headers.h"
#include "feature/outbox/suspects.h"

#include <ctype.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define BACKOFF_FIRST_US (CLOCK_SECOND / 4)
#define BACKOFF_MAX_US   (10 * CLOCK_SECOND)
#define NO_NEXT          SIZE_MAX

enum health { HEALTH_UNKNOWN, HEALTH_UP, HEALTH_DOWN, HEALTH_GONE };

struct sender {
    struct sender_options options;
    struct connector *connector;
    struct connector_thread *thread;
    atomic_bool stopped;
    bool paused;
    enum health recorded;
    struct backoff backoff;
    int64_t resume_at;
    bool asked;           /* resume_at comes from a Retry-After */
    int64_t shared_until; /* the end of another sender's Retry-After */

    /* Written by the job. */
    struct suspects suspects;
    bool blamed; /* an outage turned out to be one message's fault */
    enum health observed;
    int64_t retry_after_us;
    char error[512];
};

enum status sender_connect(const struct connector_settings *connectors,
                           const struct publisher *publisher,
                           struct connector **out, struct diag *diag)
{
    const struct connector_target target = {
        .address = publisher->to,
        .broker = publisher->broker,
        .secret = publisher->secret,
        .exchange = publisher->exchange,
    };

    if (connector_open(connectors, &target, out, diag) == STATUS_OK)
        return STATUS_OK;
    return diag_wrap(diag, "%s:%d: publisher \"%s\"", publisher->file,
                     publisher->line, publisher->name);
}

enum status sender_open(const struct sender_options *options,
                        struct sender **out, struct diag *diag)
{
    struct sender *sender = mem_alloc(sizeof(*sender));
    enum status status = STATUS_OK;

    sender->options = *options;
    sender->backoff = backoff_make(BACKOFF_FIRST_US, BACKOFF_MAX_US);
    if (options->function.send == NULL)
        status = sender_connect(options->connectors, options->publisher,
                                &sender->connector, diag);
    if (status == STATUS_OK && !options->function.immediate)
        status = connector_thread_open(options->wake, options->wake_data,
                                       &sender->thread, diag);
    if (status == STATUS_OK)
        *out = sender;
    else
        sender_close(sender);
    return status;
}

void sender_close(struct sender *sender)
{
    if (sender == NULL)
        return;
    sender_stop(sender, 0);
    connector_thread_close(sender->thread);
    connector_close(sender->connector);
    if (sender->options.function.close != NULL)
        sender->options.function.close(sender->options.function.self);
    mem_free(sender);
}

const struct publisher *sender_publisher(const struct sender *sender)
{
    return sender->options.publisher;
}

struct text sender_source(struct arena *arena, const char *prefix,
                          const char *name)
{
    struct buffer out = BUFFER_EMPTY;
    struct text source;

    buffer_append_string(&out, prefix);
    for (; *name != '\0'; name++) {
        unsigned char c = (unsigned char)*name;

        if ((c < 0x80 && isalnum(c)) || strchr("-._~", c) != NULL)
            buffer_append_char(&out, *name);
        else
            buffer_printf(&out, "%%%02X", c);
    }
    source = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return source;
}

struct cloudevent sender_copy_event(struct arena *arena,
                                    struct cloudevent event)
{
    struct text *const texts[] = {&event.id,           &event.type,
                                  &event.subject,      &event.revision,
                                  &event.traceparent,  &event.correlation_id,
                                  &event.causation_id, &event.tenant_id,
                                  &event.execution_id, &event.metadata,
                                  &event.payload,      &event.source,
                                  &event.key,          &event.headers,
                                  &event.content_type, NULL};

    for (size_t i = 0; texts[i] != NULL; i++)
        *texts[i] = arena_copy(arena, *texts[i]);
    return event;
}

void sender_start(struct sender *sender, void (*job)(void *), void *data)
{
    if (sender->thread != NULL)
        connector_thread_start(sender->thread, job, data);
    else
        job(data);
}

bool sender_busy(const struct sender *sender)
{
    return sender->thread != NULL && connector_thread_busy(sender->thread);
}

void sender_watch(struct sender *sender)
{
    const char *name = sender_publisher(sender)->name;
    struct diag ignored;

    if (sender->connector == NULL || !connector_is_stuck(sender->connector))
        return;
    log_write(sender->options.log, LOG_ERROR, NULL,
              "publisher '%s' is unavailable: " CONNECTOR_STUCK, name);
    (void)!publisher_state_outage(sender->options.outbox, name, CONNECTOR_STUCK,
                                  0, false, &ignored);
    _exit(1);
}

void sender_stop(struct sender *sender, int64_t until)
{
    while (sender_busy(sender) && clock_monotonic() < until)
        system_sleep(CLOCK_SECOND / 1000);
    sender->stopped = true;
    if (!sender_busy(sender))
        return;
    if (sender->connector != NULL)
        connector_interrupt(sender->connector);
    while (!connector_thread_wait(sender->thread, CLOCK_SECOND))
        sender_watch(sender);
}

/* --- on the thread -------------------------------------------------------- */

/* The next message of every key that has not failed. */
struct wave {
    size_t *places; /* indexes into the deliveries */
    struct cloudevent *events;
    struct connector_result *results;
    struct span *spans; /* NULL: tracing is off */
    size_t count;
};

/* Fills the first wave and returns each delivery's successor in its key. */
static size_t *chain_keys(struct delivery *const *deliveries, size_t count,
                          struct wave *wave, struct arena *arena)
{
    size_t *next = arena_alloc(arena, count * sizeof(*next));
    struct map last = MAP_EMPTY;

    for (size_t i = 0; i < count; i++) {
        struct text key = deliveries[i]->event.key;
        bool first = true;
        int64_t before = key.data != NULL
                             ? map_put(&last, key, (int64_t)i, &first)
                             : 0;

        next[i] = NO_NEXT;
        if (!first)
            map_set(&last, key, (int64_t)i);
        /* This delivery and the later ones of its key are not sent. */
        if (deliveries[i]->result.outcome != CONNECTOR_UNTRIED)
            continue;
        if (first)
            wave->places[wave->count++] = i;
        else
            next[before] = i;
    }
    map_free(&last);
    return next;
}

struct ranked {
    int failures;
    size_t place;
};

static int compare_ranked(const void *left, const void *right)
{
    const struct ranked *a = left, *b = right;

    if (a->failures != b->failures)
        return a->failures - b->failures;
    return (a->place > b->place) - (a->place < b->place);
}

/* A batch ends at an outage, so the messages that have failed most often are
 * sent last. */
static void order_wave(const struct sender *sender, struct wave *wave,
                       struct delivery *const *deliveries, struct arena *arena)
{
    struct ranked *ranked;

    if (sender->suspects.count == 0)
        return;
    ranked = arena_alloc(arena, wave->count * sizeof(*ranked));
    for (size_t i = 0; i < wave->count; i++)
        ranked[i] = (struct ranked){
            suspects_failures(&sender->suspects,
                              deliveries[wave->places[i]]->event.id),
            wave->places[i]};
    qsort(ranked, wave->count, sizeof(*ranked), compare_ranked);
    for (size_t i = 0; i < wave->count; i++)
        wave->places[i] = ranked[i].place;
}

static void call_function(struct sender *sender, struct wave *wave,
                          int64_t until, struct arena *arena)
{
    const struct sender_function *function = &sender->options.function;
    bool go = true;

    for (size_t i = 0; i < wave->count; i++) {
        struct connector_result *result = &wave->results[i];

        *result = (struct connector_result){.outcome = CONNECTOR_UNTRIED,
                                            .unsent = true};
        if (!go)
            continue;
        *result = function->send(function->self, sender_publisher(sender)->name,
                                 &wave->events[i], arena);
        go = result->outcome != CONNECTOR_OUTAGE && !sender->stopped &&
             clock_monotonic() < until;
    }
}

static void judge(struct sender *sender, struct wave *wave)
{
    bool any_sent = false;

    for (size_t i = 0; i < wave->count; i++)
        any_sent |= wave->results[i].outcome == CONNECTOR_SENT;
    for (size_t i = 0; i < wave->count; i++) {
        struct connector_result *result = &wave->results[i];
        enum health health = HEALTH_UP;

        if (sender->stopped && result->outcome != CONNECTOR_SENT)
            result->outcome = CONNECTOR_UNTRIED;
        if (result->outcome == CONNECTOR_TIMEOUT && !any_sent)
            result->outcome = CONNECTOR_OUTAGE;
        if (result->outcome == CONNECTOR_UNTRIED)
            continue;
        sender->blamed |= result->outcome == CONNECTOR_REJECTED &&
                          result->doubt != CONNECTOR_DOUBT_NONE;
        if (result->outcome == CONNECTOR_GONE)
            health = HEALTH_GONE;
        if (result->outcome == CONNECTOR_OUTAGE) {
            health = HEALTH_DOWN;
            if (result->retry_after_us > sender->retry_after_us)
                sender->retry_after_us = result->retry_after_us;
        }
        if (health <= sender->observed)
            continue;
        sender->observed = health;
        text_clean(text_of(result->error), sender->error,
                   sizeof(sender->error));
    }
}

static void begin_spans(const struct sender *sender, struct wave *wave)
{
    for (size_t i = 0; wave->spans != NULL && i < wave->count; i++)
        if (span_continue(&wave->spans[i], sender->options.telemetry.tracer,
                          SPAN_PRODUCER, wave->events[i].traceparent))
            wave->events[i].traceparent = text_of(wave->spans[i].traceparent);
}

static void end_spans(const struct sender *sender, struct wave *wave)
{
    const struct publisher *p = sender_publisher(sender);

    for (size_t i = 0; wave->spans != NULL && i < wave->count; i++) {
        const struct connector_result *result = &wave->results[i];
        const struct span_message message = {
            "send", p->to, p->name, wave->events[i].id, wave->events[i].type};
        const char *error = result->outcome == CONNECTOR_UNTRIED
                                ? "not attempted"
                                : result->error;

        if (wave->spans[i].tracer == NULL)
            continue;
        span_message(&wave->spans[i], &message);
        span_end(&wave->spans[i], "send", p->name,
                 result->outcome == CONNECTOR_SENT ? NULL : error);
    }
}

static void count_wave(const struct sender *sender, const struct wave *wave,
                       int64_t us)
{
    struct metrics *metrics = sender->options.telemetry.metrics;
    const char *name = sender_publisher(sender)->name;
    int64_t sent = 0, tried = 0;

    for (size_t i = 0; i < wave->count; i++) {
        sent += wave->results[i].outcome == CONNECTOR_SENT;
        tried += wave->results[i].outcome != CONNECTOR_UNTRIED;
    }
    metrics_add(metrics, METRIC_OUTBOX_ATTEMPTS, name, "sent", sent);
    metrics_add(metrics, METRIC_OUTBOX_ATTEMPTS, name, "failed", tried - sent);
    metrics_time(metrics, METRIC_OUTBOX_DURATION, name, us);
}

void sender_send(struct sender *sender, struct delivery *const *deliveries,
                 size_t count, struct arena *arena)
{
    int64_t until = clock_monotonic() + SENDER_BATCH_US;
    struct wave wave = {
        .places = arena_alloc(arena, count * sizeof(*wave.places)),
        .events = arena_alloc(arena, count * sizeof(*wave.events)),
        .results = arena_alloc(arena, count * sizeof(*wave.results)),
    };
    const size_t *next = chain_keys(deliveries, count, &wave, arena);

    if (sender->options.telemetry.tracer != NULL)
        wave.spans = arena_alloc(arena, count * sizeof(*wave.spans));
    while (wave.count > 0 && sender->observed <= HEALTH_UP &&
           !sender->stopped && clock_monotonic() < until) {
        int64_t began = clock_monotonic();
        size_t left = 0;

        order_wave(sender, &wave, deliveries, arena);
        for (size_t i = 0; i < wave.count; i++) {
            wave.events[i] = deliveries[wave.places[i]]->event;
            wave.events[i].headers = headers_fill(
                &wave.events[i], sender_publisher(sender)->envelope.headers,
                arena);
        }
        begin_spans(sender, &wave);
        if (sender->connector != NULL)
            connector_publish(sender->connector, wave.events, wave.count,
                              sender_publisher(sender)->timeout_us, arena,
                              wave.results);
        else
            call_function(sender, &wave, until, arena);
        for (size_t i = 0; i < wave.count; i++)
            deliveries[wave.places[i]]->unanswered = wave.results[i].outcome ==
                                                     CONNECTOR_TIMEOUT;
        suspects_judge(&sender->suspects, wave.events, wave.results,
                       wave.count);
        judge(sender, &wave);
        end_spans(sender, &wave);
        count_wave(sender, &wave, clock_monotonic() - began);
        for (size_t i = 0; i < wave.count; i++) {
            size_t place = wave.places[i];

            deliveries[place]->result = wave.results[i];
            deliveries[place]->begun = !wave.results[i].unsent;
            deliveries[place]->unanswered &= wave.results[i].outcome ==
                                             CONNECTOR_OUTAGE;
            if (wave.results[i].outcome == CONNECTOR_SENT &&
                next[place] != NO_NEXT)
                wave.places[left++] = next[place];
        }
        wave.count = left;
    }
}

int sender_doubts(const struct sender *sender, const struct delivery *delivery)
{
    if (delivery->result.outcome != CONNECTOR_OUTAGE ||
        delivery->result.doubt == CONNECTOR_DOUBT_NONE)
        return 0;
    return suspects_failures(&sender->suspects, delivery->event.id);
}

/* --- outages -------------------------------------------------------------- */

/* Returns a monotonic time, which the testing kit can advance. */
static int64_t time_of(const struct sender *sender)
{
    return clock_monotonic() + sender->options.clock->offset_us;
}

static void log_change(const struct sender *sender)
{
    const char *name = sender_publisher(sender)->name;
    const struct log *log = sender->options.log;
    const struct log_about about = {.alike = name};

    if (sender->observed == HEALTH_GONE)
        log_write(log, LOG_ERROR, &about,
                  "publisher '%s' is paused: %s; continue with `moontide "
                  "outbox resume %s`",
                  name, sender->error, name);
    else if (sender->observed == HEALTH_DOWN)
        log_write(log, LOG_WARN, &about,
                  "publisher '%s' is unavailable: %s; its messages wait", name,
                  sender->error);
    else if (sender->recorded == HEALTH_DOWN)
        log_write(log, LOG_INFO, &about, "publisher '%s' is available again",
                  name);
}

#define ASKED " (Retry-After)"

static enum status store_outage(const struct sender *sender, bool asked,
                                struct diag *diag)
{
    char text[sizeof(sender->error) + sizeof(ASKED)];

    (void)snprintf(text, sizeof(text), "%s%s", sender->error,
                   asked ? ASKED : "");
    return publisher_state_outage(
        sender->options.outbox, sender_publisher(sender)->name, text,
        sender->resume_at - time_of(sender), asked, diag);
}

enum status sender_record(struct sender *sender, struct diag *diag)
{
    const struct outbox *outbox = sender->options.outbox;
    const char *name = sender_publisher(sender)->name;
    const char *warning = sender->connector != NULL
                              ? connector_take_warning(sender->connector)
                              : NULL;
    enum status status = STATUS_OK;

    if (warning != NULL)
        log_write(sender->options.log, LOG_WARN,
                  &(struct log_about){.alike = name}, "publisher '%s': %s",
                  name, warning);
    if (sender->observed == HEALTH_UNKNOWN)
        return STATUS_OK;
    if (sender->blamed)
        backoff_reset(&sender->backoff);
    sender->blamed = false;
    sender->asked = sender->observed == HEALTH_DOWN &&
                    sender->retry_after_us > 0;
    if (sender->observed == HEALTH_DOWN) {
        int64_t delay = backoff_next(&sender->backoff);

        if (delay < sender->retry_after_us)
            delay = sender->retry_after_us;
        sender->resume_at = time_of(sender) + delay;
        status = store_outage(sender, sender->asked, diag);
    } else if (sender->observed == HEALTH_GONE) {
        sender->paused = true;
        status = publisher_state_pause(outbox, name, true, sender->error, diag);
    } else if (sender->recorded != HEALTH_UP) {
        backoff_reset(&sender->backoff);
        status = publisher_state_outage(outbox, name, NULL, 0, false, diag);
    }
    if (status != STATUS_OK)
        return status;
    log_change(sender);
    sender->recorded = sender->observed;
    sender->observed = HEALTH_UNKNOWN;
    sender->retry_after_us = 0;
    return STATUS_OK;
}

enum status sender_record_stall(struct sender *sender, const char *error,
                                struct diag *diag)
{
    if (sender->recorded == HEALTH_DOWN && error == NULL)
        return STATUS_OK;
    return publisher_state_outage(sender->options.outbox,
                                  sender_publisher(sender)->name, error, 0,
                                  false, diag);
}

static bool waits_as_asked(const struct sender *sender)
{
    return sender->asked && sender->resume_at > time_of(sender);
}

enum status sender_follow(struct sender *sender,
                          const struct publisher_state *state,
                          struct diag *diag)
{
    const struct outbox *outbox = sender->options.outbox;
    int64_t now = 0;
    enum status status;

    sender->paused = state->paused;
    if (state->paused) /* resuming ends the backoff too */
        sender->resume_at = time_of(sender);
    sender->shared_until = 0;
    /* Another sender may have overwritten this sender's Retry-After. */
    if (!state->asked)
        return waits_as_asked(sender) ? store_outage(sender, true, diag)
                                      : STATUS_OK;
    if (state->paused)
        return publisher_state_outage(outbox, state->name, NULL, 0, false,
                                      diag);
    if (sender->asked)
        return STATUS_OK;
    status = db_clock(outbox->db, &now, diag);
    if (status == STATUS_OK && state->retry_at > now)
        sender->shared_until = time_of(sender) + state->retry_at - now;
    return status;
}

enum status sender_end_wait(struct sender *sender, struct diag *diag)
{
    if (!waits_as_asked(sender))
        return STATUS_OK;
    sender->resume_at = time_of(sender);
    return store_outage(sender, false, diag);
}

static int64_t shared_wait(const struct sender *sender)
{
    int64_t left = sender->shared_until - time_of(sender);

    return sender->shared_until != 0 && left > 0 ? left : 0;
}

int64_t sender_delay(const struct sender *sender)
{
    int64_t left = sender->resume_at - time_of(sender);

    if (sender->paused || sender->stopped || sender_busy(sender))
        return INT64_MAX;
    return sender->recorded == HEALTH_DOWN && left > shared_wait(sender)
               ? left
               : shared_wait(sender);
}

enum status sender_report(const struct sender *sender, struct diag *diag)
{
    bool down = sender->recorded == HEALTH_DOWN;

    if (sender->paused || (!down && shared_wait(sender) == 0))
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY,
                    "publisher '%s' is unavailable: %s; its messages wait for "
                    "the next run",
                    sender_publisher(sender)->name,
                    down ? sender->error : "it has sent Retry-After");
}
