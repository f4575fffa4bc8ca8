#include "driver/net/http_client.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/telemetry/meter.h"
#include "driver/net/connector_thread.h"
#include "driver/net/curl_once.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <fnmatch.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define HEADER_BYTES_MAX  65536
#define RETRY_AFTER_MAX_S 86400
#define UPPER             "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NAME_CHARACTERS   UPPER "abcdefghijklmnopqrstuvwxyz0123456789-_."

struct http_transfer {
    struct http_client *client;
    struct http_response response;
    struct buffer peer;
    CURLU *url;
    CURL *curl;
    struct curl_slist *headers;
    struct curl_once once;
    bool added, ended; /* used only by the background thread */
    /* protected by the client's mutex */
    struct http_transfer *next;
    const void *holder;
    bool running, released;
};

struct http_client {
    struct http_options options;
    struct connector_thread *thread;
    CURLM *multi;
    struct curl_once_pool pool; /* used only by the background thread */
    pthread_mutex_t mutex;      /* protects the fields below */
    pthread_cond_t changed;
    struct http_transfer *running;
    bool stops;
    void (*wake)(void *);
    void *wake_arg;
};

static void transfer_free(struct http_transfer *t)
{
    curl_easy_cleanup(t->curl);
    curl_url_cleanup(t->url);
    curl_slist_free_all(t->headers);
    buffer_free(&t->response.headers);
    buffer_free(&t->response.body);
    buffer_free(&t->peer);
    mem_free(t);
}

/* --- the thread ----------------------------------------------------------- */

static void end(struct http_transfer *t, const char *error)
{
    if (t->response.error[0] == '\0')
        snprintf(t->response.error, sizeof(t->response.error), "%s", error);
    t->ended = true;
}

static size_t on_body(char *data, size_t size, size_t count, void *arg)
{
    struct http_transfer *t = arg;

    if (t->response.body.len + size * count >
        (size_t)t->client->options.max_response) {
        end(t, "the response exceeds http.max_response");
        return 0;
    }
    buffer_append(&t->response.body, data, size * count);
    return size * count;
}

static size_t on_header(char *data, size_t size, size_t count, void *arg)
{
    struct http_transfer *t = arg;

    if (t->response.headers.len + size * count > HEADER_BYTES_MAX) {
        end(t, "the response headers exceed 64 KiB");
        return 0;
    }
    if (size * count > 5 && memcmp(data, "HTTP/", 5) == 0)
        buffer_clear(&t->response.headers);
    else
        buffer_append(&t->response.headers, data, size * count);
    return size * count;
}

/* Adds new transfers and hands over finished ones. Returns false if the client
 * is stopping. */
static bool exchange(struct http_client *client)
{
    bool any = false, continues;

    pthread_mutex_lock(&client->mutex);
    for (struct http_transfer **link = &client->running, *t;
         (t = *link) != NULL;) {
        if (!t->added && t->holder == NULL) {
            t->added = true;
            if (curl_multi_add_handle(client->multi, t->curl) != CURLM_OK)
                end(t, "libcurl could not start the request");
        }
        if (!t->ended && !t->released) {
            link = &t->next;
            continue;
        }
        *link = t->next;
        if (t->added)
            curl_multi_remove_handle(client->multi, t->curl);
        curl_easy_cleanup(t->curl);
        t->curl = NULL;
        t->running = false;
        any = true;
        if (t->released)
            transfer_free(t);
    }
    if (any)
        pthread_cond_broadcast(&client->changed);
    if (any && client->wake != NULL)
        client->wake(client->wake_arg);
    continues = !client->stops;
    pthread_mutex_unlock(&client->mutex);
    return continues;
}

static void serve(void *arg)
{
    struct http_client *client = arg;
    const CURLMsg *done;
    int unused;

    while (exchange(client)) {
        curl_multi_poll(client->multi, NULL, 0, 60000, NULL);
        curl_multi_perform(client->multi, &unused);
        while ((done = curl_multi_info_read(client->multi, &unused)) != NULL) {
            const CURLcode code = done->data.result;
            struct http_transfer *t;
            long status = 0;
            char *owner;

            curl_easy_getinfo(done->easy_handle, CURLINFO_PRIVATE, &owner);
            curl_easy_getinfo(done->easy_handle, CURLINFO_RESPONSE_CODE,
                              &status);
            t = (void *)owner;
            if (curl_once_restart(&t->once, client->multi))
                continue;
            curl_once_keep(&client->pool, t->curl);
            t->response.status = (int)status;
            if (t->once.stopped)
                end(t, CURL_ONCE_ERROR);
            end(t, code != CURLE_OK ? curl_easy_strerror(code) : "");
        }
    }
}

/* --- checking a request --------------------------------------------------- */

enum status http_client_check(const char *const *allow, struct diag *diag)
{
    for (size_t i = 0; allow != NULL && allow[i] != NULL; i++) {
        const char *host = allow[i] + (strncmp(allow[i], "*.", 2) == 0 ? 2 : 0);

        if (*host == '\0' || host[strspn(host, NAME_CHARACTERS ":[]")] != '\0')
            return diag_set(
                diag, STATUS_CONFIG,
                "http.allow[%zu] must be a host without scheme or path, like "
                "\"api.example.com\", \"*.example.com\" or \"127.0.0.1:8025\"",
                i + 1);
    }
    return STATUS_OK;
}

static bool is_allowed(const char *const *allow, const char *name)
{
    for (; allow != NULL && *allow != NULL; allow++)
        if ((**allow == '*' ? fnmatch(*allow, name, FNM_CASEFOLD)
                            : strcasecmp(*allow, name)) == 0)
            return true;
    return false;
}

bool http_client_is_loopback(const char *host)
{
    struct in_addr address;

    return strcasecmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0 ||
           (inet_pton(AF_INET, host, &address) == 1 &&
            ntohl(address.s_addr) >> 24 == IN_LOOPBACKNET);
}

/* libcurl gets the parsed URL, so it contacts the host that was checked. */
static enum status check_url(struct http_transfer *t, const char *url,
                             struct diag *diag)
{
    const char *const *allow = t->client->options.allow;
    char *host = NULL, *port = NULL;
    enum status status = STATUS_OK;

    t->url = curl_url();
    if ((strncasecmp(url, "http://", 7) != 0 &&
         strncasecmp(url, "https://", 8) != 0) ||
        curl_url_set(t->url, CURLUPART_URL, url, 0) != CURLUE_OK ||
        curl_url_get(t->url, CURLUPART_HOST, &host, 0) != CURLUE_OK ||
        curl_url_get(t->url, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT) !=
            CURLUE_OK) {
        status = diag_set(diag, STATUS_INVALID,
                          "url must be a valid http:// or https:// URL; "
                          "the options path and query encode other text");
    } else {
        buffer_printf(&t->peer, "%s:%s", host, port);
        if (!is_allowed(allow, host) && !is_allowed(allow, t->peer.data))
            status = diag_set(
                diag, STATUS_CONFIG,
                "%s is not allowed; add it to http.allow in moontide.conf.lua",
                t->peer.data);
        else if (t->client->options.loopback_only &&
                 !http_client_is_loopback(host))
            status = diag_set(diag, STATUS_INVALID,
                              "%s is not a loopback address; use `moontide dev "
                              "--connect` to reach it",
                              t->peer.data);
    }
    curl_free(host);
    curl_free(port);
    return status;
}

static enum status check_head(const struct http_request *request,
                              struct diag *diag)
{
    if (*request->method == '\0' ||
        request->method[strspn(request->method, UPPER)] != '\0')
        return diag_set(diag, STATUS_INVALID,
                        "method must be in upper case, like \"POST\"");
    for (size_t i = 0; i < request->nheaders; i++) {
        const struct connector_pair *h = &request->headers[i];

        if (*h->name == '\0' ||
            h->name[strspn(h->name, NAME_CHARACTERS)] != '\0')
            return diag_set(
                diag, STATUS_INVALID,
                "a header name may contain only letters, digits and -_.");
        if (strpbrk(h->value, "\r\n") != NULL)
            return diag_set(diag, STATUS_INVALID,
                            "the header %.100s contains a line break", h->name);
    }
    return STATUS_OK;
}

/* --- the owner's side ----------------------------------------------------- */

static void configure(struct http_transfer *t,
                      const struct http_request *request)
{
    const char *ca = t->client->options.ca;
    struct buffer line = BUFFER_EMPTY;
    CURL *curl = t->curl;

    t->headers = curl_slist_append(NULL, "Expect:");
    for (size_t i = 0; i < request->nheaders; i++) {
        buffer_clear(&line);
        buffer_printf(&line, "%s: %s", request->headers[i].name,
                      request->headers[i].value);
        t->headers = curl_slist_append(t->headers, line.data);
    }
    buffer_free(&line);
    curl_easy_setopt(curl, CURLOPT_CURLU, t->url);
    if (t->client->options.loopback_only)
        curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_PRIVATE, t);
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "moontide/" MOONTIDE_VERSION);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, t->headers);
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request->method);
    curl_easy_setopt(curl, CURLOPT_NOBODY,
                     (long)(strcmp(request->method, "HEAD") == 0));
    curl_easy_setopt(curl, CURLOPT_ACCEPT_ENCODING, "");
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS,
                     (long)(request->timeout_us / 1000 + 1));
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, t);
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, on_header);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, t);
    if (strcmp(request->method, "GET") != 0 &&
        strcmp(request->method, "HEAD") != 0)
        curl_once_arm(&t->once, &t->client->pool, curl,
                      strncasecmp(request->url, "https", 5) == 0);
    if (ca != NULL && *ca != '\0') {
        curl_easy_setopt(curl, CURLOPT_CAINFO, ca);
        curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    }
    if (request->body.data != NULL) {
        curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE,
                         (curl_off_t)request->body.len);
        curl_easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, request->body.data);
    }
}

static enum status submit(struct http_transfer *t,
                          const struct http_request *request, struct diag *diag)
{
    struct http_client *client = t->client;

    t->curl = curl_easy_init();
    if (client->multi == NULL)
        client->multi = curl_multi_init();
    if (t->curl == NULL || client->multi == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot initialize libcurl");
    if (client->thread == NULL) {
        if (connector_thread_open(NULL, NULL, &client->thread, diag) !=
            STATUS_OK)
            return STATUS_FAILED;
        curl_multi_setopt(client->multi, CURLMOPT_MAXCONNECTS, 128L);
        connector_thread_start(client->thread, serve, client);
    }
    configure(t, request);
    pthread_mutex_lock(&client->mutex);
    t->running = true;
    t->holder = request->holder;
    t->next = client->running;
    client->running = t;
    pthread_mutex_unlock(&client->mutex);
    if (request->holder == NULL)
        curl_multi_wakeup(client->multi);
    return STATUS_OK;
}

enum status http_client_start(struct http_client *client,
                              const struct http_request *request,
                              struct http_transfer **transfer,
                              struct diag *diag)
{
    struct http_transfer *t = mem_alloc(sizeof(*t));
    enum status status = check_head(request, diag);

    t->client = client;
    if (status == STATUS_OK)
        status = check_url(t, request->url, diag);
    if (status == STATUS_OK && client->options.mock != NULL)
        client->options.mock(client->options.mock_arg, request, &t->response);
    else if (status == STATUS_OK)
        status = submit(t, request, diag);
    if (status == STATUS_OK)
        *transfer = t;
    else
        transfer_free(t);
    return status;
}

void http_client_send_held(struct http_client *client, const void *holder)
{
    pthread_mutex_lock(&client->mutex);
    for (struct http_transfer *t = client->running; t != NULL; t = t->next)
        if (t->holder == holder)
            t->holder = NULL;
    if (client->running != NULL)
        curl_multi_wakeup(client->multi);
    pthread_mutex_unlock(&client->mutex);
}

/* It needs no lock, because only the caller's thread writes the holder. */
bool http_transfer_is_held(const struct http_transfer *t)
{
    return t->holder != NULL;
}

const struct http_response *http_transfer_response(struct http_transfer *t,
                                                   bool wait)
{
    struct http_client *client = t->client;
    bool running;

    pthread_mutex_lock(&client->mutex);
    if (wait && t->holder != NULL) {
        t->holder = NULL;
        curl_multi_wakeup(client->multi);
    }
    while (wait && t->running) {
        enum meter_item phase = meter_enter(client->options.meter,
                                            METER_SERVICES);

        pthread_cond_wait(&client->changed, &client->mutex);
        meter_enter(client->options.meter, phase);
    }
    running = t->running;
    pthread_mutex_unlock(&client->mutex);
    return running ? NULL : &t->response;
}

/* Parses the header itself, because CURLINFO_RETRY_AFTER would miss the testing
 * kit's mock responses. */
int64_t http_transfer_retry_after(struct http_transfer *t, int64_t now)
{
    const struct http_response *response = http_transfer_response(t, false);
    const char *line;
    char value[64], *rest;
    int64_t seconds;

    if (response == NULL || response->status < 400)
        return 0;
    line = buffer_text(&response->headers).data;
    while (strncasecmp(line, "retry-after:", 12) != 0) {
        line = strchr(line, '\n');
        if (line == NULL)
            return 0;
        line++;
    }
    if (sscanf(line + 12, "%63[^\r\n]", value) != 1)
        return 0;
    seconds = strtoll(value, &rest, 10);
    if (*rest == '.') { /* some services write a fraction; it is rounded up */
        size_t digits = strspn(++rest, "0123456789");

        seconds += seconds < RETRY_AFTER_MAX_S && strspn(rest, "0") < digits;
        rest += digits;
    }
    if (rest[strspn(rest, " \t")] != '\0')
        seconds = curl_getdate(value, NULL) - now / CLOCK_SECOND;
    if (seconds > RETRY_AFTER_MAX_S)
        seconds = RETRY_AFTER_MAX_S;
    return seconds > 0 ? seconds * CLOCK_SECOND : 0;
}

const char *http_transfer_peer(const struct http_transfer *t)
{
    return t->peer.data;
}

void http_transfer_release(struct http_transfer *t)
{
    struct http_client *client = t->client;

    pthread_mutex_lock(&client->mutex);
    t->released = true;
    if (t->running)
        curl_multi_wakeup(client->multi);
    else
        transfer_free(t);
    pthread_mutex_unlock(&client->mutex);
}

struct http_client *http_client_new(const struct http_options *options)
{
    struct http_client *client = mem_alloc(sizeof(*client));

    client->options = *options;
    pthread_mutex_init(&client->mutex, NULL);
    pthread_cond_init(&client->changed, NULL);
    return client;
}

struct http_options *http_client_options(struct http_client *client)
{
    return &client->options;
}

void http_client_set_wake(struct http_client *client, void (*wake)(void *),
                          void *arg)
{
    pthread_mutex_lock(&client->mutex);
    client->wake = wake;
    client->wake_arg = arg;
    pthread_mutex_unlock(&client->mutex);
}

void http_client_free(struct http_client *client)
{
    if (client == NULL)
        return;
    if (client->multi != NULL) {
        pthread_mutex_lock(&client->mutex);
        client->stops = true;
        pthread_mutex_unlock(&client->mutex);
        curl_multi_wakeup(client->multi);
        connector_thread_close(client->thread);
        curl_multi_cleanup(client->multi);
    }
    pthread_cond_destroy(&client->changed);
    pthread_mutex_destroy(&client->mutex);
    mem_free(client->pool.items);
    mem_free(client);
}
