/*
 * NATS link -- one logged-in connection, with a deadline on every call.
 *
 * The module speaks the protocol itself. Debian's client library misreads empty
 * headers and a header named Status, always trusts the system's authorities,
 * and has no deadline for the TLS handshake. libcurl provides the socket.
 */
#ifndef HOST_DRIVER_NET_MODULE_NATS_LINK_H
#define HOST_DRIVER_NET_MODULE_NATS_LINK_H

#include "base/json.h"
#include "driver/net/module/nats_protocol.h"
#include "driver/net/module/tls_trust.h"
#include "driver/net/transport.h"

#include <curl/curl.h>

struct nats_link {
    const struct endpoint *endpoint;
    CURL *curl;
    curl_socket_t socket;
    SSL_CTX *context;
    SSL *ssl; /* NULL: not encrypted */
    struct tls_trust trust;
    struct buffer host;
    struct buffer input, queued;
    size_t parsed;  /* bytes of `input` that are parsed */
    char inbox[48]; /* replies arrive at INBOX.TOKEN */
    int64_t token;  /* the last token used */
    int64_t max_payload;
    bool before_2_9; /* the server is older than 2.9 */
    char error[CURL_ERROR_SIZE];
};

/** Connects a zeroed link to one of the endpoint's servers. */
enum status nats_link_open(struct nats_link *link,
                           const struct endpoint *endpoint, int64_t deadline,
                           struct diag *diag);
/** Leaves the link zeroed. */
void nats_link_close(struct nats_link *link);

/** Queues a message. If `answered`, returns the token of its reply. */
int64_t nats_link_queue(struct nats_link *link, struct text subject,
                        struct text headers, struct text body, bool answered);
enum status nats_link_flush(struct nats_link *link, int64_t deadline,
                            struct diag *diag);

/** Reads a message, which is valid until the next read. BUSY: none came. */
enum status nats_link_read(struct nats_link *link, int64_t deadline,
                           struct nats_frame *message, struct diag *diag);

/** The token that a message answers, or 0. */
int64_t nats_link_token(const struct nats_link *link,
                        const struct nats_frame *message);

/** Finds a member of validated JSON by a path such as "state.first_seq". For an
 * absent member, nats_link_member returns JSON null and nats_link_integer
 * returns 0. */
struct json_value nats_link_member(struct json_value object, const char *path);
int64_t nats_link_integer(struct json_value object, const char *path);

/** Appends the credentials as members of the CONNECT object. */
enum status nats_login_write(const struct endpoint *endpoint,
                             struct json_value info, struct buffer *out,
                             struct diag *diag);

#endif
