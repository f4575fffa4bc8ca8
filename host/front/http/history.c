#include "front/http/history.h"

#include "app/status/status.h"
#include "base/memory.h"
#include "engine/core/attempt_slot.h"
#include "front/http/scope_warnings.h"

#include <pthread.h>

#define FIRST_US    (2 * CLOCK_SECOND) /* lets the workers start first */
#define INTERVAL_US (10 * CLOCK_SECOND)
#define KEEP_US     (3600 * CLOCK_SECOND)
#define SAMPLES_MAX ((size_t)(KEEP_US / INTERVAL_US) + 1)
#define BYTES_MAX   ((size_t)4 << 20)
/* The pause after a sample is at least this many times as long as the sample
 * took, so that a slow database gets little extra work. */
#define IDLE_FACTOR  20
#define PAUSE_MAX_US (120 * CLOCK_SECOND)
#define STACK_SIZE   ((size_t)8 << 20) /* see script/vm/limits.c */

struct sample {
    int64_t at; /* sample time, by the host's clock */
    struct buffer json;
};

struct admin_history {
    const struct admin_options *options;
    struct admin_session session;
    char checked[DIGEST_LEN + 1];
    /* the release of the last scope warnings */ /* used only by the thread
                                                  */
    pthread_t thread;
    bool started;

    pthread_mutex_t mutex; /* guards the remaining members */
    pthread_cond_t wake;
    bool closing;
    struct sample ring[SAMPLES_MAX];
    size_t oldest, count, bytes;
};

/* --- one sample ----------------------------------------------------------- */

/* Checkpoints of partitions without messages are saved late, so the lag shows
 * better than the checkpoints how far a consumer has read. */
static int64_t position_of(const struct status_report *report,
                           const struct status_consumer *consumer)
{
    if (consumer->nsources > 1 || strcmp(consumer->state, "RUNNING") != 0)
        return consumer->position;
    if (consumer->lag_position > 0)
        return consumer->lag_position - 1;
    if (consumer->lag != 0)
        return consumer->position;
    for (size_t i = 0; i < report->ntopics; i++)
        if (strcmp(report->topics[i].name, consumer->source) == 0)
            return report->topics[i].mark;
    return consumer->position;
}

static void topic_member(struct result *r, const void *value)
{
    const struct status_topic *topic = value;

    if (result_if(r, !topic->unread))
        result_integer(r, result_name(r, topic->name), topic->end);
}

/* Omits zeros, which keeps the samples of a healthy host small. */
static void amount_member(struct result *r, const struct status_consumer *c,
                          int64_t amount)
{
    if (result_if(r, amount > 0))
        result_integer(r, result_name(r, c->name), amount);
}

static void position_member(struct result *r, const void *c)
{
    amount_member(r, c, r->named == NULL ? position_of(r->context, c) : 0);
}

static void lag_member(struct result *r, const void *c)
{
    amount_member(r, c, ((const struct status_consumer *)c)->lag);
}

static void failed_member(struct result *r, const void *c)
{
    amount_member(r, c, status_failed_messages(c));
}

static void sample_members(struct result *r, const void *value)
{
    const struct status_report *s = value;

    r->context = s;
    result_time(r, "at", s->now_us);
    result_map(r, "topics", RESULT_OF(*s->topics, topic_member), s->topics,
               s->ntopics);
    result_map(r, "positions", RESULT_OF(*s->consumers, position_member),
               s->consumers, s->nconsumers);
    result_map(r, "lag", RESULT_OF(*s->consumers, lag_member), s->consumers,
               s->nconsumers);
    result_map(r, "failed_messages", RESULT_OF(*s->consumers, failed_member),
               s->consumers, s->nconsumers);
}

static const struct result_type sample_type = RESULT(NULL, struct status_report,
                                                     sample_members);

static void history_members(struct result *r, const void *now)
{
    result_time(r, "now", *(const int64_t *)now);
    op_items(r, "samples", &sample_type);
}

/* This thread logs the warnings, because only it loads each version of the
 * scripts without a request. */
static void warn_about_scopes(const struct application *app)
{
    struct arena arena = ARENA_EMPTY;

    for (const char *const *w = admin_scope_warnings(app, NULL, &arena);
         *w != NULL; w++)
        log_write(&app->log, LOG_WARN, &(struct log_about){.every = true}, "%s",
                  *w);
    arena_free(&arena);
}

/* A failure leaves a gap in the history. The status report shows the cause. */
static bool take_sample(struct admin_history *history, struct sample *sample)
{
    struct admin_session *session = &history->session;
    struct status_request request = {.consumer = NULL};
    struct status_report report;
    struct diag diag;
    enum status status = admin_session_refresh(session, history->options,
                                               &diag);

    if (status != STATUS_OK || session->app.script == NULL)
        return false;
    if (strcmp(history->checked, script_version(session->app.script)) != 0)
        warn_about_scopes(&session->app);
    memcpy(history->checked, script_version(session->app.script),
           sizeof(history->checked));
    request.declarations = script_declarations(session->app.script,
                                               &request.ndeclarations);
    status = status_read(&session->app, &request, &report, &diag);
    session->lost = status == STATUS_LOST || status == STATUS_UNAVAILABLE;
    if (status != STATUS_OK)
        return false;
    *sample = (struct sample){.at = report.now_us, .json = BUFFER_EMPTY};
    if (!report.locks.met)
        result_add(&sample->json, &sample_type, &report);
    status_report_free(&report);
    return sample->json.len > 0;
}

/* --- the ring ------------------------------------------------------------- */

static struct sample *sample_at(struct admin_history *history, size_t index)
{
    return &history->ring[(history->oldest + index) % SAMPLES_MAX];
}

static void drop_oldest(struct admin_history *history)
{
    history->bytes -= sample_at(history, 0)->json.len;
    buffer_free(&sample_at(history, 0)->json);
    history->oldest = (history->oldest + 1) % SAMPLES_MAX;
    history->count--;
}

static void keep(struct admin_history *history, const struct sample *sample)
{
    /* If the clock was set back, the earlier samples would be out of order. */
    while (history->count > 0 &&
           (history->count == SAMPLES_MAX ||
            history->bytes + sample->json.len > BYTES_MAX ||
            sample_at(history, history->count - 1)->at >= sample->at))
        drop_oldest(history);
    history->bytes += sample->json.len;
    *sample_at(history, history->count++) = *sample;
}

static void *work(void *arg)
{
    struct admin_history *history = arg;
    int64_t due = clock_monotonic() + FIRST_US;

    pthread_mutex_lock(&history->mutex);
    while (!history->closing) {
        const struct timespec time = {due / CLOCK_SECOND,
                                      due % CLOCK_SECOND * 1000};
        int64_t began = clock_monotonic(), pause;
        struct sample sample;
        bool taken;

        if (began < due) {
            (void)pthread_cond_clockwait(&history->wake, &history->mutex,
                                         CLOCK_MONOTONIC, &time);
            continue;
        }
        pthread_mutex_unlock(&history->mutex);
        taken = take_sample(history, &sample);
        admin_session_release(&history->session);
        admin_session_rest(&history->session);
        pause = taken ? (clock_monotonic() - began) * IDLE_FACTOR : 0;
        if (pause > PAUSE_MAX_US)
            pause = PAUSE_MAX_US;
        due = clock_monotonic() + (pause > INTERVAL_US ? pause : INTERVAL_US);
        pthread_mutex_lock(&history->mutex);
        if (taken)
            keep(history, &sample);
    }
    pthread_mutex_unlock(&history->mutex);
    admin_session_close(&history->session);
    return NULL;
}

enum status admin_history_open(const struct admin_options *options,
                               struct admin_followers *followers,
                               struct admin_connections *connections,
                               struct admin_history **history_out,
                               struct diag *diag)
{
    struct admin_history *history = mem_alloc(sizeof(*history));
    pthread_attr_t attributes;
    int failure;

    *history_out = history;
    history->options = options;
    history->session.connections = connections;
    history->session.follower.all = followers;
    history->session.follower.slot = mem_alloc(ATTEMPT_SLOT_SIZE);
    pthread_mutex_init(&history->mutex, NULL);
    pthread_cond_init(&history->wake, NULL);
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, STACK_SIZE);
    failure = pthread_create(&history->thread, &attributes, work, history);
    pthread_attr_destroy(&attributes);
    history->started = failure == 0;
    if (failure != 0)
        return diag_set(diag, STATUS_FAILED, "cannot start a thread: %s",
                        strerror(failure));
    return STATUS_OK;
}

void admin_history_close(struct admin_history *history)
{
    if (history == NULL)
        return;
    pthread_mutex_lock(&history->mutex);
    history->closing = true;
    pthread_cond_signal(&history->wake);
    pthread_mutex_unlock(&history->mutex);
    if (history->started)
        pthread_join(history->thread, NULL);
    while (history->count > 0)
        drop_oldest(history);
    pthread_cond_destroy(&history->wake);
    pthread_mutex_destroy(&history->mutex);
    mem_free(history->session.follower.slot);
    mem_free(history);
}

/* --- the route ------------------------------------------------------------ */

static void answer(struct admin_request *request)
{
    const struct clock clock = {
        .offset_us = request->settings->clock_offset_us};
    const char *given = op_text(&request->call, "after");
    struct admin_history *history = request->history;
    struct buffer *out = &request->call.items;
    int64_t now = clock_now(&clock), after = 0;
    struct diag diag;

    if (given != NULL &&
        clock_parse(text_of(given), &after, &diag) != STATUS_OK) {
        diag.status = STATUS_USAGE;
        admin_finish(request, diag_wrap(&diag, "'after'"), &diag);
        return;
    }
    pthread_mutex_lock(&history->mutex);
    for (size_t i = 0; i < history->count; i++) {
        const struct sample *sample = sample_at(history, i);

        if (sample->at <= after || sample->at < now - KEEP_US)
            continue;
        if (out->len > 0)
            buffer_append_char(out, ',');
        buffer_append_text(out, buffer_text(&sample->json));
    }
    pthread_mutex_unlock(&history->mutex);
    op_write(&request->call, &now);
    admin_finish(request, STATUS_OK, NULL);
}

static const struct op_param params[] = {
    {.name = "after", .doc = "only samples after this RFC 3339 time"},
    {.name = NULL},
};

static const struct op history_op = {
    .name = "history",
    .result = RESULT_OF(int64_t, history_members),
    .doc = "List this host's samples of the status over the last hour",
    .params = params};

const struct admin_route admin_history_routes[] = {
    {.method = "GET",
     .path = "/v1/history",
     .scope = ADMIN_READ,
     .op = &history_op,
     .prepare = answer},
    {.path = NULL},
};
