/*
 * Curl once -- stops libcurl from sending a request a second time, which it
 * does when a reused connection ends without an answer. The server may have
 * handled the first one, so only a counted attempt may repeat it.
 *
 * libcurl may also reuse a connection that the server has already closed. Such
 * a request is stopped before its first byte, and moved to a new connection.
 */
#ifndef HOST_DRIVER_NET_CURL_ONCE_H
#define HOST_DRIVER_NET_CURL_ONCE_H

#include <curl/curl.h>
#include <stdbool.h>

/** The connections that a multi handle has kept. Starts as all zeros; the owner
 * frees `items` with mem_free. */
struct curl_once_pool {
    struct curl_once_socket *items;
    size_t count;
};

struct curl_once {
    CURL *curl;
    const struct curl_once_pool *pool; /* NULL: the connection is new */
    bool moves;   /* the connection was closed before the request */
    bool sent;    /* a server may have the request */
    bool stopped; /* the transfer failed with CURL_ONCE_ERROR */
};

#define CURL_ONCE_ERROR "the connection ended after the request was sent"

/** Call it before each request. `once` must outlive the transfer. */
void curl_once_arm(struct curl_once *once, const struct curl_once_pool *pool,
                   CURL *curl, bool tls);

/** Call it after each transfer of the multi handle, even one that was not
 * armed. */
void curl_once_keep(struct curl_once_pool *pool, CURL *curl);

/** Starts an ended transfer again if it found its connection closed. Returns
 * whether it did. `once` is all zeros if it was not armed. */
bool curl_once_restart(struct curl_once *once, CURLM *multi);

#endif
