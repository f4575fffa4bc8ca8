#include "driver/net/module/nats_link.h"

#include "driver/net/curl_handle.h"

#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <sodium.h>
#include <stdlib.h>

#define READ_BYTES   ((size_t)64 << 10)
#define DEFAULT_PORT ":4222"

struct json_value nats_link_member(struct json_value object, const char *path)
{
    struct buffer scratch = BUFFER_EMPTY;

    while (*path != '\0') {
        struct text name = {path, strcspn(path, ".")}, key;
        struct json_value value, found = {.kind = JSON_NULL};

        if (object.kind == JSON_OBJECT) {
            struct json_members members = json_members_of(object);

            while (json_members_next(&members, &scratch, &key, &value))
                if (text_equal(key, name))
                    found = value;
        }
        object = found;
        path += name.len + (path[name.len] == '.');
    }
    buffer_free(&scratch);
    return object;
}

int64_t nats_link_integer(struct json_value object, const char *path)
{
    struct json_value value = nats_link_member(object, path);
    int64_t number;

    return value.kind == JSON_NUMBER && json_decode_int64(value, &number)
               ? number
               : 0;
}

/* Handles a send or receive that moved no bytes. OK means that the caller
 * should try again. */
static enum status stalled(struct nats_link *link, int result, short events,
                           int64_t deadline, struct diag *diag)
{
    struct pollfd ready = {.fd = link->socket, .events = events};
    int ms;

    if (link->ssl != NULL) {
        int error = SSL_get_error(link->ssl, result);

        if (error != SSL_ERROR_WANT_READ && error != SSL_ERROR_WANT_WRITE)
            return tls_trust_error(&link->trust, diag);
        ready.events = error == SSL_ERROR_WANT_READ ? POLLIN : POLLOUT;
    } else if (result == 0 || (errno != EAGAIN && errno != EINTR)) {
        return diag_set(diag, STATUS_UNAVAILABLE, "the connection was closed");
    }
    ms = transport_slice_ms(link->endpoint, deadline);
    if (ms == 0)
        return transport_timeout(diag);
    (void)poll(&ready, 1, ms);
    return STATUS_OK;
}

enum status nats_link_flush(struct nats_link *link, int64_t deadline,
                            struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t sent = 0; status == STATUS_OK && sent < link->queued.len;) {
        const char *from = link->queued.data + sent;
        size_t left = link->queued.len - sent;
        int len = (int)(left < READ_BYTES ? left : READ_BYTES);
        int n = link->ssl != NULL
                    ? SSL_write(link->ssl, from, len)
                    : (int)send(link->socket, from, len, MSG_NOSIGNAL);

        if (n > 0)
            sent += (size_t)n;
        else
            status = stalled(link, n, POLLOUT, deadline, diag);
    }
    buffer_clear(&link->queued);
    return status;
}

static enum status fill(struct nats_link *link, int64_t deadline,
                        struct diag *diag)
{
    struct buffer *input = &link->input;
    int n;

    buffer_reserve(input, READ_BYTES);
    if (link->parsed > 0) {
        input->len -= link->parsed;
        memmove(input->data, input->data + link->parsed, input->len);
        link->parsed = 0;
    }
    n = link->ssl != NULL
            ? SSL_read(link->ssl, input->data + input->len, (int)READ_BYTES)
            : (int)recv(link->socket, input->data + input->len, READ_BYTES, 0);
    if (n <= 0)
        return stalled(link, n, POLLIN, deadline, diag);
    input->len += (size_t)n;
    return STATUS_OK;
}

/* Skips frames until one of this kind, and answers pings meanwhile. */
static enum status await(struct nats_link *link, enum nats_frame_kind kind,
                         int64_t deadline, struct nats_frame *frame,
                         struct diag *diag)
{
    enum status status = STATUS_OK;

    do {
        struct text input = buffer_text(&link->input);

        *frame = nats_protocol_frame(
            (struct text){input.data + link->parsed, input.len - link->parsed});
        if (frame->kind == NATS_MALFORMED)
            return diag_set(diag, STATUS_UNAVAILABLE,
                            "the server does not speak the NATS protocol");
        if (frame->kind == NATS_ERROR)
            return diag_set(diag, STATUS_UNAVAILABLE,
                            "the server reports " TEXT_FORMAT,
                            TEXT_ARGS(frame->body));
        if (frame->kind == NATS_INCOMPLETE)
            status = fill(link, deadline, diag);
        else
            link->parsed += frame->raw.len;
        if (frame->kind == NATS_PING) {
            buffer_append_string(&link->queued, "PONG\r\n");
            status = nats_link_flush(link, deadline, diag);
        }
    } while (status == STATUS_OK && frame->kind != kind);
    return status;
}

enum status nats_link_read(struct nats_link *link, int64_t deadline,
                           struct nats_frame *message, struct diag *diag)
{
    return await(link, NATS_MESSAGE, deadline, message, diag);
}

int64_t nats_link_queue(struct nats_link *link, struct text subject,
                        struct text headers, struct text body, bool answered)
{
    struct buffer *out = &link->queued;

    buffer_printf(out, "%sPUB " TEXT_FORMAT, headers.len > 0 ? "H" : "",
                  TEXT_ARGS(subject));
    if (answered)
        buffer_printf(out, " %s%" PRId64, link->inbox, ++link->token);
    if (headers.len > 0)
        buffer_printf(out, " %zu", headers.len);
    buffer_printf(out, " %zu\r\n", headers.len + body.len);
    buffer_append_text(out, headers);
    buffer_append_text(out, body);
    buffer_append(out, "\r\n", 2);
    return answered ? link->token : 0;
}

int64_t nats_link_token(const struct nats_link *link,
                        const struct nats_frame *message)
{
    size_t len = strlen(link->inbox);

    /* The space after the subject ends the number. */
    return message->subject.len > len &&
                   memcmp(message->subject.data, link->inbox, len) == 0
               ? strtoll(message->subject.data + len, NULL, 10)
               : 0;
}

static enum status dial(struct nats_link *link, struct text server,
                        int64_t deadline, struct diag *diag)
{
    bool bracketed = server.data[0] == '[';
    size_t host = strcspn(server.data, bracketed ? "]," : ":,");
    struct buffer url = BUFFER_EMPTY;

    buffer_append(&link->host, server.data + bracketed, host - bracketed);
    /* With CONNECT_ONLY, no HTTP is sent. */
    buffer_printf(&url, "http://" TEXT_FORMAT "%s", TEXT_ARGS(server),
                  host + bracketed < server.len ? "" : DEFAULT_PORT);
    link->curl = curl_handle_open(link->endpoint, url.data, link->error);
    buffer_free(&url);
    if (link->curl == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot initialize the client");
    curl_easy_setopt(link->curl, CURLOPT_CONNECT_ONLY, 1L);
    curl_easy_setopt(link->curl, CURLOPT_PROXY, "");
    curl_easy_setopt(link->curl, CURLOPT_CONNECTTIMEOUT_MS,
                     transport_left_ms(link->endpoint, deadline) + 1L);
    if (curl_easy_perform(link->curl) != CURLE_OK ||
        curl_easy_getinfo(link->curl, CURLINFO_ACTIVESOCKET, &link->socket) !=
            CURLE_OK)
        return diag_set(diag, STATUS_UNAVAILABLE, "%s", link->error);
    return STATUS_OK;
}

static enum status start_tls(struct nats_link *link, int64_t deadline,
                             struct diag *diag)
{
    struct in6_addr address;
    enum status status;
    int result;

    /* Nothing that arrived before the handshake is authenticated. */
    link->parsed = link->input.len;
    link->trust.host = link->host.data;
    link->context = SSL_CTX_new(TLS_client_method());
    if (link->context == NULL)
        return tls_trust_error(&link->trust, diag);
    status = tls_trust_apply(&link->trust, link->context, link->endpoint, diag);
    if (status != STATUS_OK)
        return status;
    link->ssl = SSL_new(link->context);
    if (link->ssl == NULL || SSL_set_fd(link->ssl, link->socket) != 1)
        return tls_trust_error(&link->trust, diag);
    if (inet_pton(AF_INET, link->host.data, &address) != 1 &&
        inet_pton(AF_INET6, link->host.data, &address) != 1)
        SSL_set_tlsext_host_name(link->ssl, link->host.data);
    ERR_clear_error();
    while (status == STATUS_OK && (result = SSL_connect(link->ssl)) != 1)
        status = stalled(link, result, POLLIN, deadline, diag);
    return status == STATUS_BUSY ? diag_wrap(diag, "SSL handshake") : status;
}

static bool is_before_2_9(struct json_value version)
{
    char *end;
    long major;

    if (version.kind != JSON_STRING)
        return false;
    major = strtol(version.raw.data + 1, &end, 10);
    return major == 2 && *end == '.' && strtol(end + 1, NULL, 10) < 9;
}

/* Queues the answer to the server's greeting, and starts TLS if it is used. */
static enum status answer(struct nats_link *link, struct json_value info,
                          int64_t deadline, struct diag *diag)
{
    bool required = nats_link_member(info, "tls_required").kind == JSON_TRUE;
    bool tls = required || link->endpoint->tls;
    unsigned char random[16];
    char name[2 * sizeof(random) + 1];

    if (tls && !required &&
        nats_link_member(info, "tls_available").kind != JSON_TRUE)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "SSL: the server does not offer TLS");
    link->max_payload = nats_link_integer(info, "max_payload");
    link->before_2_9 = is_before_2_9(nats_link_member(info, "version"));
    randombytes_buf(random, sizeof(random));
    (void)snprintf(link->inbox, sizeof(link->inbox), "_INBOX.%s.",
                   sodium_bin2hex(name, sizeof(name), random, sizeof(random)));
    buffer_printf(&link->queued,
                  "CONNECT {\"name\":\"moontide\",\"lang\":\"C\",\"version\":"
                  "\"" MOONTIDE_VERSION "\",\"protocol\":1,\"verbose\":false,"
                  "\"pedantic\":false,\"headers\":true,\"no_responders\":true,"
                  "\"tls_required\":%s",
                  tls ? "true" : "false");
    if (nats_login_write(link->endpoint, info, &link->queued, diag) !=
        STATUS_OK)
        return STATUS_UNAVAILABLE;
    buffer_printf(&link->queued, "}\r\nSUB %s* 1\r\nPING\r\n", link->inbox);
    return tls ? start_tls(link, deadline, diag) : STATUS_OK;
}

static enum status greet(struct nats_link *link, int64_t deadline,
                         struct diag *diag)
{
    struct nats_frame frame;
    enum status status = await(link, NATS_INFO, deadline, &frame, diag);

    if (status != STATUS_OK)
        return status;
    if (json_check(frame.body, NULL, diag) != STATUS_OK)
        return diag_wrap(diag, "the server's greeting is not JSON");
    status = answer(link, json_first(frame.body), deadline, diag);
    if (status == STATUS_OK)
        status = nats_link_flush(link, deadline, diag);
    if (status == STATUS_OK)
        status = await(link, NATS_PONG, deadline, &frame, diag);
    return status;
}

enum status nats_link_open(struct nats_link *link,
                           const struct endpoint *endpoint, int64_t deadline,
                           struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct text *servers = NULL;
    enum status status = STATUS_UNAVAILABLE;
    size_t count = 0, first;

    for (const char *at = endpoint->servers; *at != '\0';
         at += strspn(at, ",")) {
        servers = arena_grow(&arena, servers, count, sizeof(*servers));
        servers[count] = (struct text){at, strcspn(at, ",")};
        at += servers[count++].len;
    }
    /* A random first server spreads the hosts over a cluster. Each server gets
     * a share of the timeout, so that a frozen server leaves time to try the
     * remaining servers. */
    first = randombytes_uniform((uint32_t)count);
    for (size_t i = 0; status != STATUS_OK && i < count; i++) {
        int64_t now = clock_monotonic();
        int64_t until = now + (deadline - now) / (int64_t)(count - i);

        link->endpoint = endpoint;
        status = dial(link, servers[(first + i) % count], until, diag);
        if (status == STATUS_OK)
            status = greet(link, until, diag);
        if (status != STATUS_OK)
            nats_link_close(link);
    }
    arena_free(&arena);
    return status;
}

void nats_link_close(struct nats_link *link)
{
    SSL_free(link->ssl);
    SSL_CTX_free(link->context);
    curl_easy_cleanup(link->curl);
    buffer_free(&link->host);
    buffer_free(&link->input);
    buffer_free(&link->queued);
    *link = (struct nats_link){.endpoint = NULL};
}
