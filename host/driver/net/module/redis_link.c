#include "driver/net/module/redis_link.h"

#include <assert.h>
#include <poll.h>

#define WORDS_MAX 16

enum status redis_link_open(struct redis_link *link,
                            const struct endpoint *endpoint, int64_t deadline,
                            struct diag *diag)
{
    struct buffer url = BUFFER_EMPTY;

    /* With CONNECT_ONLY, the scheme only selects TLS; no HTTP is sent. */
    buffer_printf(&url, "%s://%s", endpoint->tls ? "https" : "http",
                  endpoint->servers);
    link->endpoint = endpoint;
    link->curl = curl_handle_open(endpoint, url.data, link->error);
    link->reader = redisReaderCreate();
    buffer_free(&url);
    if (link->curl == NULL || link->reader == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot initialize the client");
    curl_easy_setopt(link->curl, CURLOPT_CONNECT_ONLY, 1L);
    curl_easy_setopt(link->curl, CURLOPT_PROXY, "");
    curl_easy_setopt(link->curl, CURLOPT_SSL_ENABLE_ALPN, 0L);
    curl_easy_setopt(link->curl, CURLOPT_CONNECTTIMEOUT_MS,
                     transport_left_ms(endpoint, deadline) + 1L);
    if (curl_easy_perform(link->curl) != CURLE_OK)
        return diag_set(diag, STATUS_UNAVAILABLE, "%s", link->error);
    return STATUS_OK;
}

void redis_link_close(struct redis_link *link)
{
    freeReplyObject(link->reply);
    if (link->reader != NULL)
        redisReaderFree(link->reader);
    curl_easy_cleanup(link->curl);
    buffer_free(&link->queued);
}

void redis_link_queue(struct redis_link *link, const struct text *words,
                      size_t count)
{
    buffer_printf(&link->queued, "*%zu\r\n", count);
    for (size_t i = 0; i < count; i++) {
        buffer_printf(&link->queued, "$%zu\r\n", words[i].len);
        buffer_append_text(&link->queued, words[i]);
        buffer_append(&link->queued, "\r\n", 2);
    }
}

/* Handles a send or receive that moved no bytes. OK means that the caller
 * should try again. */
static enum status stalled(struct redis_link *link, CURLcode code, short events,
                           int64_t deadline, struct diag *diag)
{
    int ms = transport_slice_ms(link->endpoint, deadline);
    struct pollfd ready = {.fd = -1, .events = events};

    if (code != CURLE_AGAIN)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "the connection was closed. %s", link->error);
    if (ms == 0)
        return transport_timeout(diag);
    curl_easy_getinfo(link->curl, CURLINFO_ACTIVESOCKET, &ready.fd);
    (void)poll(&ready, 1, ms);
    return STATUS_OK;
}

enum status redis_link_read(struct redis_link *link, int64_t deadline,
                            struct diag *diag)
{
    enum status status = STATUS_OK;
    void *reply = NULL;
    CURLcode code;

    for (size_t sent = 0; status == STATUS_OK && sent < link->queued.len;) {
        size_t n = 0;

        code = curl_easy_send(link->curl, link->queued.data + sent,
                              link->queued.len - sent, &n);
        sent += n;
        if (n == 0)
            status = stalled(link, code, POLLOUT, deadline, diag);
    }
    buffer_clear(&link->queued);
    /* A server that closes the connection may have sent its reason first. */
    if (status == STATUS_UNAVAILABLE)
        status = STATUS_OK;
    while (status == STATUS_OK) {
        char bytes[16384];
        size_t n = 0;

        if (redisReaderGetReply(link->reader, &reply) != REDIS_OK)
            return diag_set(diag, STATUS_UNAVAILABLE, "%s",
                            link->reader->errstr);
        if (reply != NULL)
            break;
        code = curl_easy_recv(link->curl, bytes, sizeof(bytes), &n);
        if (n == 0)
            status = stalled(link, code, POLLIN, deadline, diag);
        else
            redisReaderFeed(link->reader, bytes, n);
    }
    freeReplyObject(link->reply);
    link->reply = reply;
    if (reply != NULL && link->reply->type == REDIS_REPLY_ERROR)
        return diag_set(diag, STATUS_REFUSED, "%s", link->reply->str);
    return status;
}

enum status redis_link_call(struct redis_link *link, int64_t deadline,
                            struct diag *diag, ...)
{
    struct text words[WORDS_MAX];
    size_t count = 0;
    va_list args;

    va_start(args, diag);
    for (const char *word; (word = va_arg(args, const char *)) != NULL;) {
        assert(count < WORDS_MAX);
        words[count++] = text_of(word);
    }
    va_end(args);
    redis_link_queue(link, words, count);
    return redis_link_read(link, deadline, diag);
}
