#include "base/telemetry/tracer.h"

#include "base/backoff.h"
#include "base/log_limit.h"
#include "base/memory.h"
#include "base/secrets.h"
#include "base/telemetry/metrics.h"
#include "base/telemetry/otlp.h"
#include "base/telemetry/tracer_settings.h"

#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>

#define CLOSE_US          CLOCK_SECOND
#define RETRY_FIRST_US    (CLOCK_SECOND / 4)
#define RETRY_MAX_US      (10 * CLOCK_SECOND)
#define RETRY_AFTER_MAX_S 300
#define RESPONSE_MAX      ((size_t)1 << 20)

struct tracer {
    struct tracer_settings settings;
    struct metrics *metrics;
    /* Queue sizes, in spans. When the queue reaches `threshold`, the export
     * request starts early. */
    int64_t capacity, threshold;
    /* Monotonic time by which closing must finish; 0 while the tracer is
     * open. */
    _Atomic int64_t close_by;
    pthread_t thread;
    struct log log; /* used only by the export thread */
    CURL *curl;
    struct buffer response;

    pthread_mutex_t mutex; /* guards the fields below */
    pthread_cond_t changed;
    struct buffer queue; /* spans, separated by commas */
    int64_t count;
    bool overflowed;
};

bool tracer_samples(const struct tracer *tracer, enum tracer_parent parent,
                    double draw)
{
    if (tracer->settings.follows_parent && parent != TRACER_ROOT)
        return parent == TRACER_SAMPLED;
    return draw < tracer->settings.ratio;
}

void tracer_queue(struct tracer *tracer, struct text span)
{
    pthread_mutex_lock(&tracer->mutex);
    if (tracer->count == tracer->capacity) {
        tracer->overflowed = true;
        metrics_add(tracer->metrics, METRIC_SPANS, "dropped", "", 1);
    } else {
        if (tracer->count++ > 0)
            buffer_append_char(&tracer->queue, ',');
        buffer_append_text(&tracer->queue, span);
        if (tracer->count == tracer->threshold)
            pthread_cond_signal(&tracer->changed);
    }
    pthread_mutex_unlock(&tracer->mutex);
}

/* Waits for `us` microseconds, or until the tracer closes or the queue holds
 * `spans` spans. */
static void wait_for(struct tracer *tracer, int64_t us, int64_t spans)
{
    int64_t at = clock_monotonic() + us;
    const struct timespec until = {at / CLOCK_SECOND, at % CLOCK_SECOND * 1000};
    int expired = 0;

    pthread_mutex_lock(&tracer->mutex);
    while (expired == 0 && tracer->close_by == 0 && tracer->count < spans)
        expired = pthread_cond_clockwait(&tracer->changed, &tracer->mutex,
                                         CLOCK_MONOTONIC, &until);
    pthread_mutex_unlock(&tracer->mutex);
}

/* Moves the queue into a request body, and returns the number of spans. */
static int64_t take(struct tracer *tracer, struct buffer *body)
{
    int64_t count;
    bool overflowed;

    buffer_clear(body);
    buffer_printf(body,
                  "{\"resourceSpans\":[{\"resource\":{\"attributes\":%s},"
                  "\"scopeSpans\":[{\"scope\":{\"name\":\"moontide\","
                  "\"version\":\"" MOONTIDE_VERSION "\"},\"spans\":[",
                  tracer->settings.resource.data);
    pthread_mutex_lock(&tracer->mutex);
    buffer_append_text(body, buffer_text(&tracer->queue));
    buffer_clear(&tracer->queue);
    count = tracer->count;
    overflowed = tracer->overflowed;
    tracer->count = 0;
    tracer->overflowed = false;
    pthread_mutex_unlock(&tracer->mutex);
    buffer_append_string(body, "]}]}]}");
    if (overflowed)
        log_write(&tracer->log, LOG_WARN, NULL,
                  "spans were dropped because the queue was full; "
                  "check the collector, or sample with OTEL_TRACES_SAMPLER");
    return count;
}

/* Returns the HTTP status, or 0 if the request failed. The URL may hold a
 * secret and is not logged. */
static long post(struct tracer *tracer, const struct buffer *body)
{
    CURLcode result;
    long code = 0;

    curl_easy_setopt(tracer->curl, CURLOPT_POSTFIELDS, body->data);
    buffer_clear(&tracer->response);
    result = curl_easy_perform(tracer->curl);
    if (result != CURLE_OK) {
        log_write(&tracer->log, LOG_WARN, NULL, "cannot export spans: %s",
                  result == CURLE_ABORTED_BY_CALLBACK
                      ? "the collector did not answer before shutdown"
                      : curl_easy_strerror(result));
        return 0;
    }
    curl_easy_getinfo(tracer->curl, CURLINFO_RESPONSE_CODE, &code);
    if (code / 100 != 2)
        log_write(&tracer->log, LOG_WARN, NULL,
                  "cannot export spans: the collector returned %ld", code);
    return code;
}

static bool deliver(struct tracer *tracer, const struct buffer *body)
{
    struct backoff backoff = backoff_make(RETRY_FIRST_US, RETRY_MAX_US);

    for (;;) {
        long code = post(tracer, body);
        bool temporary = code == 0 || code == 429 ||
                         (code >= 502 && code <= 504);
        curl_off_t after = 0;

        if (!temporary || tracer->close_by != 0)
            return code / 100 == 2;
        curl_easy_getinfo(tracer->curl, CURLINFO_RETRY_AFTER, &after);
        if (after > RETRY_AFTER_MAX_S)
            after = RETRY_AFTER_MAX_S;
        wait_for(tracer,
                 after > 0 ? after * CLOCK_SECOND : backoff_next(&backoff),
                 INT64_MAX);
    }
}

/* A collector may accept a request but reject its spans. OTLP forbids a retry.
 */
static int64_t count_rejected(struct tracer *tracer, int64_t sent)
{
    struct buffer message = BUFFER_EMPTY, masked = BUFFER_EMPTY;
    int64_t rejected = otlp_rejected_spans(buffer_text(&tracer->response),
                                           &message);
    char shown[OTLP_TEXT_MAX], **secrets = NULL;

    if (rejected == 0 && message.len == 0) {
        buffer_free(&message);
        return 0;
    }
    rejected = rejected < sent ? rejected : sent;
    for (const struct curl_slist *header = tracer->settings.headers;
         header != NULL; header = header->next)
        secrets_add_credential(&secrets, strchr(header->data, ' '));
    text_clean(secrets_mask(secrets, buffer_text(&message), &masked), shown,
               sizeof(shown));
    log_write(&tracer->log, LOG_WARN, NULL,
              "the collector rejected %lld of %lld spans: %s",
              (long long)rejected, (long long)sent,
              message.len > 0 ? shown : "it gave no reason");
    secrets_free(secrets);
    buffer_free(&masked);
    buffer_free(&message);
    return rejected;
}

static void *run(void *arg)
{
    struct tracer *tracer = arg;
    struct buffer body = BUFFER_EMPTY;

    for (bool last = false; !last;) {
        int64_t count;

        wait_for(tracer, (int64_t)tracer->settings.delay_ms * 1000,
                 tracer->threshold);
        last = tracer->close_by != 0;
        count = take(tracer, &body);
        if (count > 0) {
            int64_t lost = deliver(tracer, &body)
                               ? count_rejected(tracer, count)
                               : count;

            metrics_add(tracer->metrics, METRIC_SPANS, "dropped", "", lost);
            if (lost < count)
                metrics_add(tracer->metrics, METRIC_SPANS, "exported", "",
                            count - lost);
        }
        log_report(&tracer->log, last);
    }
    buffer_free(&body);
    return NULL;
}

static size_t receive(char *data, size_t size, size_t count, void *arg)
{
    struct buffer *response = arg;

    if (response->len < RESPONSE_MAX)
        buffer_append(response, data, size * count);
    return size * count;
}

/* Aborts a request once the deadline for closing has passed. libcurl calls this
 * at least once a second; a nonzero result aborts. */
static int is_overdue(void *arg, curl_off_t a, curl_off_t b, curl_off_t c,
                      curl_off_t d)
{
    const struct tracer *tracer = arg;

    (void)a, (void)b, (void)c, (void)d;
    return tracer->close_by != 0 && clock_monotonic() > tracer->close_by;
}

static enum status start(struct tracer *tracer, struct diag *diag)
{
    const struct tracer_settings *s = &tracer->settings;
    CURL *curl = tracer->curl = curl_easy_init();
    sigset_t all, before;
    int error;

    if (curl == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot initialize libcurl");
    curl_easy_setopt(curl, CURLOPT_URL, s->url.data);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, s->headers);
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "moontide/" MOONTIDE_VERSION);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)s->timeout_ms);
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, receive);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &tracer->response);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, is_overdue);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, tracer);
    curl_easy_setopt(curl, CURLOPT_SSLCERT, s->certificate);
    curl_easy_setopt(curl, CURLOPT_SSLKEY, s->key);
    if (s->ca != NULL) {
        curl_easy_setopt(curl, CURLOPT_CAINFO, s->ca);
        curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    }
    tracer->capacity = (int64_t)s->queue_size;
    tracer->threshold = (tracer->capacity + 3) / 4;
    metrics_add(tracer->metrics, METRIC_SPANS, "dropped", "", 0);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    error = pthread_create(&tracer->thread, NULL, run, tracer);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (error != 0)
        return diag_set(diag, STATUS_FAILED, "cannot start a thread: %s",
                        strerror(error));
    return STATUS_OK;
}

static void destroy(struct tracer *tracer)
{
    curl_easy_cleanup(tracer->curl);
    tracer_settings_free(&tracer->settings);
    buffer_free(&tracer->response);
    buffer_free(&tracer->queue);
    pthread_cond_destroy(&tracer->changed);
    pthread_mutex_destroy(&tracer->mutex);
    log_limit_free(tracer->log.limit);
    mem_free(tracer);
}

struct tracer *tracer_open(const struct log *log, struct metrics *metrics)
{
    struct tracer *tracer = mem_alloc(sizeof(*tracer));
    struct diag diag;
    enum status status = tracer_settings_read(&tracer->settings, &diag);

    tracer->metrics = metrics;
    tracer->log = *log;
    tracer->log.limit = log_limit_new();
    pthread_mutex_init(&tracer->mutex, NULL);
    pthread_cond_init(&tracer->changed, NULL);
    if (status == STATUS_OK && tracer->settings.url.len > 0) {
        status = start(tracer, &diag);
        if (status == STATUS_OK)
            return tracer;
    }
    if (status != STATUS_OK)
        log_write(log, LOG_WARN, NULL, "tracing is off: %s", diag.message);
    destroy(tracer);
    return NULL;
}

void tracer_close(struct tracer *tracer)
{
    if (tracer == NULL)
        return;
    pthread_mutex_lock(&tracer->mutex);
    tracer->close_by = clock_monotonic() + CLOSE_US;
    pthread_cond_signal(&tracer->changed);
    pthread_mutex_unlock(&tracer->mutex);
    pthread_join(tracer->thread, NULL);
    destroy(tracer);
}
