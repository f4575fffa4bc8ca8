/*
 * HTTP client -- runs the requests of ctx:http concurrently on one background
 * thread, which starts with the first request. Errors never quote a path,
 * query or header, because those may hold secrets.
 */
#ifndef HOST_DRIVER_NET_HTTP_CLIENT_H
#define HOST_DRIVER_NET_HTTP_CLIENT_H

#include "base/buffer.h"
#include "driver/net/connector_settings.h"

struct http_client;
struct http_transfer;

#define HTTP_HEADERS_MAX 64

/** Borrowed during http_client_start. */
struct http_request {
    const char *method, *url;
    struct connector_pair headers[HTTP_HEADERS_MAX + 4];
    size_t nheaders;
    struct text body; /* TEXT_NONE: no body */
    int64_t timeout_us;
    /* If set, the request waits for http_client_send_held, or until a caller
     * blocks for its response. */
    const void *holder;
};

struct http_response {
    int status;
    struct buffer headers; /* lines of "name: value" */
    struct buffer body;
    char error[256]; /* "" if a response arrived */
};

/** Options of the client. All pointers are borrowed. */
struct http_options {
    const char *const *allow; /* NULL-terminated, or NULL */
    int64_t timeout_us, max_response;
    const char *ca; /* NULL or "": the system's certificates */
    const struct connector_settings *secrets;
    bool loopback_only;
    /** Set by the testing kit: replaces the network. */
    void (*mock)(void *arg, const struct http_request *request,
                 struct http_response *response);
    void *mock_arg;
    struct meter *meter; /* measures blocking waits; may be NULL */
};

struct http_client *http_client_new(const struct http_options *options);
/** All transfers must have been released. NULL is allowed. */
void http_client_free(struct http_client *client);
struct http_options *http_client_options(struct http_client *client);
/** The thread calls `wake` (may be NULL) when a transfer ends. */
void http_client_set_wake(struct http_client *client, void (*wake)(void *),
                          void *arg);

/** CONFIG: an entry of http.allow is malformed. */
enum status http_client_check(const char *const *allow,
                              struct diag *diag) MUST_CHECK;

/** Whether the host of a URL is this machine, without asking a name server. */
bool http_client_is_loopback(const char *host);

/** INVALID: the request is malformed. CONFIG: its host is not allowed. */
enum status http_client_start(struct http_client *client,
                              const struct http_request *request,
                              struct http_transfer **transfer,
                              struct diag *diag) MUST_CHECK;

void http_client_send_held(struct http_client *client, const void *holder);
bool http_transfer_is_held(const struct http_transfer *transfer);

/** Returns the response. While the transfer runs, it returns NULL, or blocks if
 * `wait` is set. */
const struct http_response *
http_transfer_response(struct http_transfer *transfer, bool wait);
/** The delay in microseconds that an error response requests with Retry-After,
 * or 0. */
int64_t http_transfer_retry_after(struct http_transfer *transfer, int64_t now);
/** "host:port", for messages. */
const char *http_transfer_peer(const struct http_transfer *transfer);
/** Cancels the transfer if it is still running. */
void http_transfer_release(struct http_transfer *transfer);

#endif
