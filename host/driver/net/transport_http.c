/*
 * Sends each message as one POST request, several at a time, over connections
 * that stay open between batches. Errors never quote the URL's path or the
 * response body, because either may hold a secret.
 */
#include "driver/net/transport.h"

#include "base/memory.h"
#include "driver/net/curl_handle.h"
#include "driver/net/curl_once.h"
#include "driver/net/webhook.h"

#include <inttypes.h>

#define CONCURRENCY       16
#define CONCURRENCY_MAX   256
#define RETRY_AFTER_MAX_S 86400
#define REFUSALS_MAX      3 /* consecutive refusals that end the batch */
#define HEADER_BYTES_MAX  65536
#define HEADER_OPTION     "headers."
#define NAME_CHARACTERS                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

struct request {
    CURL *curl;
    struct curl_slist *headers;
    struct curl_once once;
    struct transport_send *send; /* NULL: the slot is free */
    char error[CURL_ERROR_SIZE];
};

struct http {
    const struct endpoint *endpoint;
    CURLM *multi;
    struct curl_once_pool pool;
    struct request *requests;
    long slots;
    long active;
    long refusals; /* consecutive refusals in this batch */
};

static const char *header_name(const struct connector_pair *option)
{
    size_t len = strlen(HEADER_OPTION);

    return strncmp(option->name, HEADER_OPTION, len) == 0 ? option->name + len
                                                          : NULL;
}

static enum status http_check(const struct endpoint *endpoint,
                              struct diag *diag)
{
    static const char *const known[] = {"concurrency", HEADER_OPTION, NULL};
    CURLU *url = curl_url();
    CURLUcode code = curl_url_set(url, CURLUPART_URL, endpoint->destination, 0);
    long slots = CONCURRENCY;

    curl_url_cleanup(url);
    if (!endpoint->tls && strncmp(endpoint->destination, "http://", 7) != 0)
        code = CURLUE_UNSUPPORTED_SCHEME;
    if (code != CURLUE_OK)
        return diag_set(diag, STATUS_CONFIG, "invalid HTTP URL: %s",
                        curl_url_strerror(code));
    for (size_t i = 0; i < endpoint->option_count; i++) {
        const char *name = header_name(&endpoint->options[i]);

        if (name != NULL && (name[strspn(name, NAME_CHARACTERS)] != '\0' ||
                             strpbrk(endpoint->options[i].value, "\r\n")))
            return diag_set(diag, STATUS_CONFIG,
                            "brokers.%s.options.headers has an invalid name, "
                            "or a value with a line break",
                            endpoint->broker);
    }
    if (transport_check_options(endpoint, known, diag) != STATUS_OK)
        return STATUS_CONFIG;
    return transport_count_option(endpoint, "concurrency", CONCURRENCY_MAX,
                                  &slots, diag);
}

static size_t discard(char *data, size_t size, size_t count, void *unused)
{
    (void)data;
    (void)unused;
    return size * count;
}

static enum status http_connect(void *session, const struct endpoint *endpoint,
                                int64_t deadline, struct diag *diag)
{
    struct http *http = session;
    long slots = CONCURRENCY;

    (void)deadline;
    if (transport_count_option(endpoint, "concurrency", CONCURRENCY_MAX, &slots,
                               diag) != STATUS_OK)
        return STATUS_CONFIG;
    http->endpoint = endpoint;
    http->requests = mem_alloc((size_t)slots * sizeof(*http->requests));
    for (; http->slots < slots; http->slots++) {
        struct request *request = &http->requests[http->slots];
        CURL *curl = curl_handle_open(endpoint, endpoint->destination,
                                      request->error);

        if (curl == NULL)
            break;
        request->curl = curl;
        curl_easy_setopt(curl, CURLOPT_PRIVATE, request);
        curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, discard);
        curl_easy_setopt(curl, CURLOPT_USERAGENT, "moontide/" MOONTIDE_VERSION);
        curl_easy_setopt(curl, CURLOPT_USERNAME, endpoint->username);
        curl_easy_setopt(curl, CURLOPT_PASSWORD, endpoint->password);
    }
    if (http->slots < slots || (http->multi = curl_multi_init()) == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot initialize libcurl");
    curl_multi_setopt(http->multi, CURLMOPT_MAXCONNECTS, slots);
    return STATUS_OK;
}

static void release(struct http *http, struct request *request)
{
    curl_multi_remove_handle(http->multi, request->curl);
    curl_slist_free_all(request->headers);
    request->headers = NULL;
    request->send = NULL;
    http->active--;
}

static void http_close(void *session)
{
    struct http *http = session;

    for (long i = 0; i < http->slots; i++) {
        if (http->requests[i].send != NULL)
            release(http, &http->requests[i]);
        curl_easy_cleanup(http->requests[i].curl);
    }
    curl_multi_cleanup(http->multi);
    mem_free(http->pool.items);
    mem_free(http->requests);
}

static void add_header(struct request *request, const char *name,
                       const char *value)
{
    struct buffer line = BUFFER_EMPTY;

    buffer_printf(&line, "%s: %s", name, value);
    request->headers = curl_slist_append(request->headers, line.data);
    buffer_free(&line);
}

static void add_signature(struct request *request, const char *secret,
                          struct arena *arena)
{
    struct text id = cloudevent_escape(request->send->event->id, arena);
    struct buffer signature = BUFFER_EMPTY;
    char now[24];

    (void)snprintf(now, sizeof(now), "%" PRId64,
                   clock_now(NULL) / CLOCK_SECOND);
    webhook_sign(secret, id, text_of(now), request->send->wire.body,
                 &signature);
    add_header(request, "webhook-id", id.data);
    add_header(request, "webhook-timestamp", now);
    add_header(request, "webhook-signature", signature.data);
    buffer_free(&signature);
}

static void start(struct http *http, struct transport_batch *batch,
                  struct transport_send *send)
{
    const struct endpoint *endpoint = http->endpoint;
    const struct wire_message *wire = &send->wire;
    struct request *request = http->requests;

    if (wire_header_bytes(wire) > HEADER_BYTES_MAX) {
        transport_set_outcome(
            batch, send, CONNECTOR_OVERSIZE,
            "the HTTP headers exceed 64 KiB; reduce the metadata");
        return;
    }
    while (request->send != NULL)
        request++;
    request->send = send;
    request->error[0] = '\0';
    request->headers = curl_slist_append(NULL, "Expect:");
    for (size_t i = 0; i < wire->header_count; i++)
        add_header(request, wire->headers[i].name.data,
                   wire->headers[i].value.data);
    for (size_t i = 0; i < endpoint->option_count; i++)
        if (header_name(&endpoint->options[i]) != NULL)
            add_header(request, header_name(&endpoint->options[i]),
                       endpoint->options[i].value);
    if (endpoint->secret != NULL)
        add_signature(request, endpoint->secret, batch->arena);
    curl_easy_setopt(request->curl, CURLOPT_HTTPHEADER, request->headers);
    curl_easy_setopt(request->curl, CURLOPT_POSTFIELDSIZE_LARGE,
                     (curl_off_t)wire->body.len);
    curl_easy_setopt(request->curl, CURLOPT_POSTFIELDS,
                     wire->body.len > 0 ? wire->body.data : "");
    curl_easy_setopt(request->curl, CURLOPT_TIMEOUT_MS,
                     transport_left_ms(endpoint, batch->deadline) + 1L);
    curl_once_arm(&request->once, &http->pool, request->curl, endpoint->tls);
    curl_multi_add_handle(http->multi, request->curl);
    send->result->unsent = false;
    http->active++;
}

static enum connector_outcome outcome_of(long status)
{
    switch (status) {
    case 401:
    case 403:
    case 407:
    case 429:
    case 502:
    case 503:
    case 504:
        return CONNECTOR_OUTAGE;
    case 408:
        return CONNECTOR_TIMEOUT;
    case 410:
        return CONNECTOR_GONE;
    case 413:
    case 431:
        return CONNECTOR_OVERSIZE;
    default:
        return status < 300 ? CONNECTOR_SENT : CONNECTOR_REJECTED;
    }
}

static enum connector_doubt doubt_of(long status)
{
    if (status == 401 || status == 403)
        return CONNECTOR_DOUBT_REFUSED;
    return status >= 502 && status <= 504 ? CONNECTOR_DOUBT_FAILED
                                          : CONNECTOR_DOUBT_NONE;
}

/* Returns whether the destination should get more requests. */
static bool finish(struct http *http, struct transport_batch *batch, CURL *curl,
                   CURLcode code)
{
    enum connector_doubt doubt;
    enum connector_outcome outcome;
    struct request *request;
    curl_off_t retry_after = 0;
    long status = 0, sent = 0;
    char *slot;

    curl_easy_getinfo(curl, CURLINFO_PRIVATE, &slot);
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo(curl, CURLINFO_REQUEST_SIZE, &sent);
    curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &retry_after);
    request = (void *)slot;
    if (curl_once_restart(&request->once, http->multi))
        return true;
    curl_once_keep(&http->pool, curl);
    if (status >= 200) {
        outcome = outcome_of(status);
        (void)snprintf(request->error, sizeof(request->error), "HTTP %ld%s",
                       status,
                       status / 100 == 3 ? "; redirects are not followed" : "");
    } else if (request->once.stopped) {
        outcome = CONNECTOR_TIMEOUT;
        (void)snprintf(request->error, sizeof(request->error), CURL_ONCE_ERROR);
    } else if (sent > 0 && code != CURLE_COULDNT_CONNECT) {
        outcome = CONNECTOR_TIMEOUT;
    } else {
        outcome = CONNECTOR_OUTAGE;
    }
    if (retry_after > RETRY_AFTER_MAX_S)
        retry_after = RETRY_AFTER_MAX_S;
    if (status >= 300 && retry_after > 0)
        request->send->result->retry_after_us = retry_after * CLOCK_SECOND;
    doubt = retry_after > 0 ? CONNECTOR_DOUBT_NONE : doubt_of(status);
    request->send->result->doubt = doubt;
    request->send->result->unsent = !request->once.sent;
    transport_set_outcome(batch, request->send, outcome,
                          request->error[0] != '\0' ? request->error
                                                    : curl_easy_strerror(code));
    release(http, request);
    if (doubt == CONNECTOR_DOUBT_REFUSED)
        return ++http->refusals < REFUSALS_MAX;
    http->refusals = 0;
    return outcome != CONNECTOR_OUTAGE && outcome != CONNECTOR_GONE;
}

static enum status http_publish(void *session, struct transport_batch *batch,
                                struct diag *diag)
{
    struct http *http = session;
    /* No request starts after this time, because it would have too little time
     * left and could time out. */
    int64_t last_start = (clock_monotonic() + batch->deadline) / 2;
    size_t next = 0, end = batch->count;

    http->refusals = 0;
    for (size_t i = 0; i < batch->count; i++)
        batch->sends[i].result->unsent = true;
    while (next < end || http->active > 0) {
        bool freed = false;
        CURLMsg *done;
        CURLMcode code;
        int unused;

        while (next < end && http->active < http->slots)
            start(http, batch, &batch->sends[next++]);
        code = curl_multi_perform(http->multi, &unused);
        while ((done = curl_multi_info_read(http->multi, &unused)) != NULL) {
            freed = true;
            if (!finish(http, batch, done->easy_handle, done->data.result) ||
                clock_monotonic() > last_start)
                end = next;
        }
        if (code == CURLM_OK && !freed)
            code = curl_multi_poll(http->multi, NULL, 0, 100, NULL);
        if (code != CURLM_OK)
            return diag_set(diag, STATUS_FAILED, "libcurl: %s",
                            curl_multi_strerror(code));
        if (transport_left_ms(http->endpoint, batch->deadline + CLOCK_SECOND) ==
            0)
            return transport_timeout(diag);
    }
    return STATUS_OK;
}

const struct transport transport_http = {
    .binding = CLOUDEVENT_HEADERS,
    .session_size = sizeof(struct http),
    .check = http_check,
    .connect = http_connect,
    .close = http_close,
    .publish = http_publish,
};
